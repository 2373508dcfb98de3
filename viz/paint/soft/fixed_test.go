package soft_test

const stagePixels = `light 1 (760,460) f5583bf39303269d
light 1.5 (1140,690) 41cdf2a904e719c6
light 2 (1520,920) 9404adff42c12c62
dark 1 (760,460) c1b5e933c39e2708
dark 1.5 (1140,690) fda7bb170ebd2fb8
dark 2 (1520,920) e54aba4bfa15b33b
high 1 (760,460) aee06f2c62263202
high 1.5 (1140,690) 056824fd7e3a5e91
high 2 (1520,920) 90dab5467c745867
night 1 (760,460) 02fbb0d8dc1b4cba
night 1.5 (1140,690) a4bdb9e90f2e19aa
night 2 (1520,920) 3463772ff08658a4
`
