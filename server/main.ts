/** `node server/main.ts [--port P] [--data DIR] [--lan]`: the same as `gongni serve`. */
import { loadEnvFile } from './lib/envFile.ts'
import { exitWith } from './lib/errors.ts'
import { serve } from './serve.ts'

await loadEnvFile(process.env).catch(exitWith)
await serve(process.argv.slice(2))
