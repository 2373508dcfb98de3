package svg_test

import _ "highwater/internal/testutil/fixedseed"
