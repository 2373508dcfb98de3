package lessonsearch

import _ "highwater/internal/testutil/suite" // for its setting of the garbage collector
