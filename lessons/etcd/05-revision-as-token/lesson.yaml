headline: tokens
ending: data
main-variants: [put, guarded-put]

variants:
  put:
    label: [plain put, 直接 put]
  guarded-put:
    label: [guarded put, 带条件的 put]

keywords:
  - IsOwner, CreateRevision, fencing token, guarded Txn, Jepsen

released:
  title: [The create revision as a token, 用创建版本当令牌]
