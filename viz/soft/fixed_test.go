package soft_test

const stagePixels = `light 1 (760,460) b601f8e85d366db4
light 1.5 (1140,690) 62899b6a0c5975af
light 2 (1520,920) 5fef6d5a30b377fb
dark 1 (760,460) 5f898ced223c58cd
dark 1.5 (1140,690) 301bed621e6c7258
dark 2 (1520,920) 6613d7deef9df754
high 1 (760,460) 141e39487cefc7c6
high 1.5 (1140,690) ab48fa7f42e2bfc0
high 2 (1520,920) b6aef2023acd1e18
night 1 (760,460) c40b46463bf7be2e
night 1.5 (1140,690) e9c41f445b661538
night 2 (1520,920) f8d5e7dedeed2115
`
