package lessonsearch

import _ "highwater/internal/testutil/lessgc"
