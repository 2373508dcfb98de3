package diskclean

import _ "highwater/internal/testutil/fixedseed"
