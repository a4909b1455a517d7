// The supervisor preloads this into the web server of a clone. It loads the clone's `.env` files, which Next.js would look for in dist/web.
import { createRequire } from 'node:module'

// @next/env is resolved from the built app, because a built clone must also run without its node_modules.
const require = createRequire(new URL('../dist/web/server.js', import.meta.url))
require('@next/env').loadEnvConfig(process.cwd(), process.env.NODE_ENV === 'development')
