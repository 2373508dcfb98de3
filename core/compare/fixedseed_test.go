package compare_test

import _ "highwater/internal/testutil/fixedseed"
