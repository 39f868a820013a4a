import { constants, createWriteStream, existsSync } from 'node:fs'
import { access, rename, rm } from 'node:fs/promises'
import { printable } from '#shared/documents/export/characters.ts'
import { archiveFileName } from '../features/archive/fileName.ts'
import { isJoinedChair } from '../features/people/chairs.ts'
import { errorMessage } from '../lib/errors.ts'
import { bilingual, tr } from '../lib/locale.ts'
import { ArchiveError, type ArchiveProblem } from '../store/archive/archiveError.ts'
import { exportArchive, type ExportRequest } from '../store/archive/exportArchive.ts'
import { importArchive } from '../store/archive/importArchive.ts'
import { createChairLink } from './chairLink.ts'
import { addressOf, command, prepareData, withData, CliError, cliError } from './command.ts'
import { COMMITTEE_OPTION, selectCommittee } from './selectCommittee.ts'

const USAGE = `${tr('用法：', 'Usage: ')}gongni committee export [--committee ID] [-o FILE] | import FILE`

const PROBLEMS: Record<ArchiveProblem, string> = {
  'not-an-archive': tr(
    '这不是共拟的数据包，或文件已损坏。',
    'This is not a Gongni archive, or it is damaged.',
  ),
  newer: tr('数据包来自更新版本的共拟，请先升级。', 'A newer Gongni wrote this archive. Upgrade first.'),
  damaged: tr('数据包已损坏或不完整，请重新导出。', 'The archive is damaged or incomplete. Export it again.'),
  exists: tr('这台服务器上已有这个委员会。', 'This server already has this committee.'),
  collision: tr('数据包里的编号已被别的委员会使用。', 'An id in the archive belongs to another committee.'),
}

function explain(cause: unknown): string {
  if (!(cause instanceof ArchiveError)) return errorMessage(cause)
  return PROBLEMS[cause.problem] + (cause.message && ` (${printable(cause.message)})`)
}

/** The file gets its name only once it is complete. */
async function exportToFile(request: ExportRequest, path: string): Promise<void> {
  if (existsSync(path))
    throw cliError(`${path} 已存在。请用 -o 换个文件名。`, `${path} exists. Choose another name with -o.`)
  const partial = `${path}.${process.pid}.part`
  try {
    await exportArchive(request, () => createWriteStream(partial, { mode: 0o600, flush: true }))
    await rename(partial, path)
  } catch (cause) {
    if (existsSync(partial)) await rm(partial)
    throw new CliError(tr(`无法写入 ${path}：`, `Cannot write ${path}: `) + errorMessage(cause))
  }
  console.log(path)
}

export const exportCommittee = command(
  { ...COMMITTEE_OPTION, out: { type: 'string', short: 'o' } },
  ({ config, values, positionals }) => {
    if (positionals.length > 1) throw new CliError(USAGE, 2)
    return withData(config, async (store) => {
      const committee = await selectCommittee(store, values.committee)
      const request = { location: store.location, committee, exportedAt: Date.now() }
      const path = values.out ?? archiveFileName(await store.committees.nameOf(committee), Date.now())
      await (path === '-' ? exportArchive(request, () => process.stdout) : exportToFile(request, path))
      return 0
    })
  },
)

export const importCommittee = command({}, async ({ config, positionals: [, path, extra] }) => {
  if (path === undefined || extra !== undefined) throw new CliError(USAGE, 2)
  const { committee, plans, keys } = await access(path, constants.R_OK)
    .then(() => prepareData(config))
    .then(() => importArchive(path, config.databaseUrl ?? config.data, Date.now()))
    .catch((cause: unknown) => {
      throw new CliError(tr('没有导入任何数据。', 'Nothing was imported. ') + explain(cause))
    })
  return withData(config, async (store) => {
    const name = await store.committees.nameOf(committee)
    const chair = (await store.members.list(committee)).find(isJoinedChair)
    const lines = [
      tr(
        `已校验并导入“${name}”，共 ${plans} 份文档。`,
        `Verified and imported ${name}. Documents: ${plans}.`,
      ),
      `${bilingual('委员会编号', 'committee')}: ${committee}`,
      ...keys.map(
        (key) =>
          `${bilingual('签名公钥，请与会议记录核对', 'signing key, to compare with the minutes')}: ${key}`,
      ),
      await createChairLink(store, await addressOf(store, config), committee, { name: chair?.name }),
    ]
    console.log(printable(lines.join('\n')))
    return 0
  })
})
