import { existsSync, statSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { printable } from '#shared/documents/export/characters.ts'
import { backupOwner, type MissingFile } from '#shared/wire/restore.ts'
import { keepWithdrawn } from '../features/recovery/keepWithdrawn.ts'
import { errorMessage } from '../lib/errors.ts'
import { bilingual, tr } from '../lib/locale.ts'
import { isUnverified, listDailies } from '../store/backup/dailyList.ts'
import { findBackups } from '../store/backup/findBackups.ts'
import { InvalidBackup, restoreBackup, type RestoreSteps } from '../store/backup/restore.ts'
import { restorePostgresBackup, UnconfirmedRestore } from '../store/backup/restorePostgres.ts'
import { connectDatabase } from '../store/open.ts'
import { Committees } from '../store/people/committees.ts'
import { createDataFolder, lockExclusive } from '../store/sqlite/folderLock.ts'
import { command, prepareData, CliError, cliError } from './command.ts'
import { confirmRestore, describeMissing } from './confirmRestore.ts'

const OPTIONS = {
  partial: { type: 'boolean', default: false },
  unverified: { type: 'boolean', default: false },
} as const

/** The newest verified backup in a folder, unless it holds those of several installations. */
async function newestIn(folder: string, data: string): Promise<string> {
  const { backups: found, unverified } = await findBackups({ data, named: [folder], drives: [] })
  const newest = Array.from(Map.groupBy(found, backupOwner).values(), ([first]) => first ?? []).flat()
  const [only] = newest
  const skipped = unverified.find(({ at }) => at > (only?.at ?? 0))?.file
  if (skipped !== undefined)
    console.error(
      printable(
        tr(
          `${skipped} 是最新的一份，但没有通过检查，所以不选它。要用它，请写明这个文件并加上 --unverified。`,
          `${skipped} is the newest, but failed its check and is passed over. To use it, name it and add --unverified.`,
        ),
      ),
    )
  if (only === undefined)
    throw cliError(
      `${folder} 里没有找到备份。请写明备份文件（daily-….sqlite）或它所在的文件夹。`,
      `There is no backup in ${folder}. Name a backup file (daily-….sqlite), or its folder.`,
    )
  if (newest.length === 1) return only.file
  const heading = tr(
    `${folder} 里有几套共拟的备份，请写明其中一个文件：`,
    `${folder} holds backups of several installations. Name one of these files:`,
  )
  const lines = newest.map(({ file, committees }) => `  ${file} [${committees.join(', ')}]`)
  throw new CliError(printable([heading, ...lines].join('\n')))
}

/** A backup that was copied out of its folder lacks files that the folder may still have. */
async function requireFolder(file: string, missing: readonly MissingFile[]): Promise<void> {
  const dailies = await listDailies(dirname(file))
  if (missing.length === 0 || dailies.some(({ name, isListed }) => isListed && name === basename(file)))
    return
  const advice = tr(
    '较早的每日备份共用照片，须连同整个备份文件夹一起使用；加上 --partial 则不要这些文件。原来的数据没有变。',
    'Older daily backups share them, and need the whole backup folder. --partial restores without them. The data is unchanged.',
  )
  throw new CliError(`${describeMissing(missing)}\n${advice}`)
}

/** A new folder is how a backup is tried out, which must not replace the data in PostgreSQL. */
async function refuseTrial(url: string, folder: string): Promise<void> {
  await using db = await connectDatabase(url, { asItIs: true })
  if ((await db.maintenance.schemaVersion()) === 0 || !(await new Committees(db).exist())) return
  throw cliError(
    `已设置 DATABASE_URL，恢复会替换 PostgreSQL 里的数据。要恢复到 ${folder}，请去掉 DATABASE_URL；要替换，请用 --data 指出已有的数据文件夹。`,
    `DATABASE_URL is set, so this would replace the data in PostgreSQL. To restore into ${folder}, unset it. To replace the data, give --data a folder that exists.`,
  )
}

const keptIn = (aside: string | null): string =>
  aside === null ? '' : `${tr('；', '; ')}${bilingual('原来的数据在', 'the data before is in')} ${aside}`

/**
 * `restore FILE|FOLDER [--partial] [--unverified] [--data DIR]`: puts a backup in the place of the data, which is
 * kept in the data folder. It begins a new epoch: what members' devices hold beyond the backup is set aside there,
 * never mixed in.
 */
export const restore = command(OPTIONS, async ({ config, values, positionals: [given] }) => {
  if (given === undefined)
    throw cliError('请写明备份文件：gongni restore FILE', 'Name the backup: gongni restore FILE', 2)
  if (!existsSync(given)) throw cliError(`没有这个文件：${given}`, `No such file: ${given}`)
  const name = statSync(given).isDirectory() ? await newestIn(given, config.data) : given
  const { databaseUrl } = config
  if (databaseUrl === null) createDataFolder(config.data)
  const release = databaseUrl === null ? lockExclusive(config.data) : () => undefined
  if (release === null)
    throw cliError(
      `${config.data} 正在使用。请先停止服务器，再恢复备份。`,
      `${config.data} is in use. Stop the server, then restore.`,
    )
  try {
    if (databaseUrl !== null && 'data' in values && !existsSync(config.data))
      await refuseTrial(databaseUrl, config.data)
    if (databaseUrl !== null) await prepareData(config)
    const at = Date.now()
    let revoked = 0
    const steps: RestoreSteps = {
      async confirm(undone, missing, damage) {
        if (!values.partial) await requireFolder(name, missing)
        if (damage !== null)
          console.error(
            tr(`注意：${damage}。损坏会一同恢复。`, `Warning: ${damage}. The damage is restored too.`),
          )
        await confirmRestore(undone, undefined, missing)
      },
      unverified: values.unverified,
      folders: config.backupDir === null ? [] : [config.backupDir],
      amend: async (store, staged) => {
        revoked = await keepWithdrawn(store, staged, at)
      },
    }
    const { aside, lateError } = await (databaseUrl === null
      ? restoreBackup(name, config.data, at, steps)
      : restorePostgresBackup(name, { url: databaseUrl, data: config.data }, at, steps))
    console.log(bilingual(`已恢复 ${name}`, 'restored') + keptIn(aside))
    console.log(
      bilingual('邀请链接和登录链接已撤销，请重新生成', 'invitations and sign-in links were revoked'),
    )
    if (revoked > 0)
      console.log(
        `${bilingual('脚本的令牌已撤销，请重新生成', 'tokens for scripts were revoked')}: ${revoked}`,
      )
    if (lateError === null) return 0
    console.error(
      tr(
        `数据已替换为备份，但之后磁盘报错：${lateError}。请检查磁盘，再运行 gongni verify-log。`,
        `The data was replaced, but the disk then reported: ${lateError}. Check the disk and run gongni verify-log.`,
      ),
    )
    return 1
  } catch (cause) {
    if (cause instanceof CliError) throw cause
    if (cause instanceof UnconfirmedRestore)
      throw new CliError(
        tr(
          `PostgreSQL 没有确认是否已恢复（${cause.message}）。请再运行一次，然后才启动服务器`,
          `PostgreSQL did not confirm the restore (${cause.message}). Run it again before you start the relays`,
        ) + keptIn(cause.aside),
      )
    if (cause instanceof InvalidBackup)
      throw new CliError(
        tr(
          `${name} 不是完好的备份：${cause.message}。原来的数据没有变，请用另一份备份。`,
          `${name} is not a valid backup: ${cause.message}. The data is unchanged; use another one.`,
        ) +
          (isUnverified(name) && !values.unverified
            ? tr('加上 --unverified 则连同损坏一起恢复。', ' --unverified restores it with its damage.')
            : ''),
      )
    throw cliError(
      `没有恢复成功，原来的数据没有变：${errorMessage(cause)}`,
      `The restore failed and the data is unchanged: ${errorMessage(cause)}`,
    )
  } finally {
    release()
  }
})
