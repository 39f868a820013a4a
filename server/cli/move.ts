import { errorMessage } from '../lib/errors.ts'
import { tr } from '../lib/locale.ts'
import { DatabaseUrl, withoutSecrets } from '../lib/serviceUrl.ts'
import { type CopiedTable, copyInstallation } from '../store/backup/copy.ts'
import { prepareFolder } from '../store/backup/prepareFolder.ts'
import { lockForServer } from '../store/sqlite/folderLock.ts'
import { command, needData, prepareData, withData, CliError } from './command.ts'

/** Holds the server's lock throughout, so that no edit is left behind. */
async function copyStopped(data: string, url: string): Promise<CopiedTable[]> {
  const unlock = lockForServer(data)
  try {
    await prepareFolder(data, { isLocked: true })
    const result = await withData({ data, databaseUrl: null }, (store) => store.verify())
    if ('corruption' in result) {
      const { table, row, why } = result.corruption
      throw new Error(`${table} (${row}): ${why}`)
    }
    await prepareData({ data, databaseUrl: url })
    return await copyInstallation(data, url)
  } finally {
    unlock()
  }
}

/** `move --from DIR --to URL`. The defaults are the data folder and DATABASE_URL. */
export const move = command(
  { from: { type: 'string' }, to: { type: 'string' } },
  async ({ config, values: { from = config.data, to = config.databaseUrl }, positionals }) => {
    const url = DatabaseUrl.safeParse(to).data
    if (url === undefined || positionals.length > 0 || from.includes('://'))
      throw new CliError(
        `${tr('用法：', 'Usage: ')}gongni move --from DIR --to postgres://USER:PASSWORD@HOST:5432/DATABASE`,
        2,
      )
    needData({ data: from, databaseUrl: null })
    const tables = await copyStopped(from, url).catch((cause: unknown) => {
      throw new CliError(tr(`${from} 没有迁移：`, `${from} was not moved: `) + errorMessage(cause))
    })
    for (const { table, rows, digest } of tables)
      if (rows > 0) console.log(`${digest.slice(0, 16)} ${String(rows).padStart(9)}  ${table}`)
    console.log(
      tr(
        `已迁移到 ${withoutSecrets(url)}，各表摘要一致。请设置 DATABASE_URL 后启动服务器；${from} 里的数据仍然保留。`,
        `Moved to ${withoutSecrets(url)}; all digests match. Set DATABASE_URL and start the server. The data in ${from} is kept.`,
      ),
    )
    return 0
  },
)
