package audit

import _ "highwater/internal/testutil/fixedseed"
