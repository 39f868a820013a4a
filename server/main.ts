/** `node server/main.ts [--port P] [--data DIR] [--lan]`: the same as `gongni serve`. */
import { loadEnvFile } from './lib/envFile.ts'
import { orExit } from './lib/errors.ts'
import { serve } from './serve.ts'

orExit(() => loadEnvFile(process.env))
await serve(process.argv.slice(2))
