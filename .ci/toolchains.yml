# The toolchains of the workflows, apart from Go and Maven. Debian's are too old.
name: toolchains
channels: [conda-forge]
dependencies:
  - gcc=16
  - sysroot_linux-64=2.34 # the clock shim needs glibc 2.31
  - nodejs=26
  - openjdk=25
  - python=3.15
  - pip
