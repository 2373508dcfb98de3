package scene

import _ "highwater/internal/testutil/fixedseed"
