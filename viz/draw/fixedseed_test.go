package draw_test

import _ "highwater/internal/testutil/fixedseed"
