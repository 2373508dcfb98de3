package inspect_test

import _ "highwater/internal/testutil/fixedseed"
