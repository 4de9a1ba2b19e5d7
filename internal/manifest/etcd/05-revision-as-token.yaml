level: more
headline: tokens
ending: data
route: [put, guarded-put]

variants:
  put:
    label: [plain put, 直接 put]
  guarded-put:
    label: [guarded put, 带条件的 put]

keywords:
  - IsOwner, CreateRevision, fencing token, guarded Txn, Jepsen
