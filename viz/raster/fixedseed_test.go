package raster_test

import _ "highwater/internal/testutil/fixedseed"
