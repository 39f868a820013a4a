/** Hocuspocus with its default settings and its SQLite extension. The argument is the data folder. */
import { join } from 'node:path'
import { SQLite } from '@hocuspocus/extension-sqlite'
import { Server } from '@hocuspocus/server'

const [folder] = process.argv.slice(2)
if (folder === undefined) throw new Error('no data folder given')
const extensions = [new SQLite({ database: join(folder, 'hocuspocus.sqlite') })]
const server = new Server({ port: 0, address: '127.0.0.1', quiet: true, extensions })
await server.listen()
console.log(`ws://127.0.0.1:${server.address.port}`)
