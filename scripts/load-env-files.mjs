// Loaded into the web app’s process before it: what `.env` files in the clone set. The built app lies elsewhere, and Next.js would look there.
import { createRequire } from 'node:module'

// The reader that the built app brings: a clone runs without its packages, too, once it is built.
const require = createRequire(new URL('../dist/web/server.js', import.meta.url))
require('@next/env').loadEnvConfig(process.cwd())
