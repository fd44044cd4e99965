# Everything that ./run and ./test need on Linux, without root: micromamba create -f environment.yml
name: highwater
channels:
  - conda-forge
  - nodefaults
dependencies:
  # The tools
  - cmake >=3.25
  - ninja
  - clangxx
  - gxx
  - mold
  - ccache
  - pkg-config
  # The libraries of docs/contributing/dependencies.md
  - qt6-main >=6.4
  - libgl-devel
  - libboost-headers >=1.81
  - cli11
  - fmt
  - fast_float
  - nlohmann_json
  - icu
  - isa-l
  - lz4-c
  - zstd
  - snappy
  - zlib
  - re2
  - yaml-cpp
  - libarchive
  - openssl
  - giflib
  - font-ttf-dejavu
  # The tests
  - gtest
  - gmock
  - librdkafka
  - kafkacat
  - python >=3.10
  - python-confluent-kafka
  - font-ttf-noto
  - font-ttf-noto-cjk
  - patch
  - zsh
  - fish
