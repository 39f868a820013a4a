/** The download's `gongni` command: the usual one, on the launcher's data. */
import { applyUserFolder } from './environment.ts'

applyUserFolder(process.env)
await import('../../../cli/gongni.ts')
