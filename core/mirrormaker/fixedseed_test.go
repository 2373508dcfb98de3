package mirrormaker

import _ "highwater/internal/testutil/fixedseed"
