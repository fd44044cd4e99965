# Everything that ./run and ./test need on Linux, without root: micromamba create -f environment.yml
name: highwater
channels:
  - conda-forge
  - nodefaults
dependencies:
  # The tools
  - cmake >=4.4
  - ninja
  - clangxx
  - gxx >=16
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
  - python >=3.14
  - font-ttf-noto
  - font-ttf-noto-cjk
  - patch
  - zsh
  - fish
  # conda-forge has no build of this one for that Python.
  - pip
  - pip:
      - confluent-kafka
