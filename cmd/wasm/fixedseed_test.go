package main

import _ "highwater/internal/testutil/fixedseed"
