package font_test

import _ "highwater/internal/testutil/fixedseed"
