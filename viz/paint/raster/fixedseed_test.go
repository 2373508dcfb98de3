package raster_test

import _ "highwater/tests/support/fixedseed"
