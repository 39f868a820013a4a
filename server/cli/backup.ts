import { existsSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { errorMessage } from '../lib/errors.ts'
import { bilingual, tr } from '../lib/locale.ts'
import { noteBackup, writeNamedBackup, writePostgresBackup } from '../store/backup/backup.ts'
import { lockShared } from '../store/sqlite/folderLock.ts'
import { command, needData, cliError } from './command.ts'

/** `backup FILE [--data DIR]`: everything in one file, as it stood at one moment; the server may run meanwhile. */
export const backup = command({}, async ({ config, positionals: [name] }) => {
  if (name === undefined)
    throw cliError(
      '请写明备份到哪个文件：gongni backup FILE',
      'Name the file to write: gongni backup FILE',
      2,
    )
  needData(config)
  const file = resolve(name)
  if (existsSync(file))
    throw cliError(
      `${name} 已经存在。请换一个文件名，旧的备份不会被覆盖。`,
      `${name} already exists. Choose another name; backups are never overwritten.`,
    )
  const { databaseUrl } = config
  const release = databaseUrl === null ? lockShared(config.data) : () => undefined
  if (release === null)
    throw cliError(
      `${config.data} 正在恢复备份。请等它结束。`,
      `A backup is being restored into ${config.data}. Wait until it has finished.`,
    )
  try {
    if (databaseUrl === null) await writeNamedBackup(config.data, file)
    else await writePostgresBackup(databaseUrl, file)
    await noteBackup(databaseUrl ?? config.data, Date.now())
  } catch (cause) {
    throw cliError(`没有备份成功：${errorMessage(cause)}`, `The backup failed: ${errorMessage(cause)}`)
  } finally {
    release()
  }
  const size = `${(statSync(file).size / 1024 / 1024).toFixed(1)} MiB`
  console.log(`${bilingual('已备份到', 'backed up to')} ${name}${tr(`（${size}）`, ` (${size})`)}`)
  return 0
})
