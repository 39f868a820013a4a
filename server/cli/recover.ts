import { readFile, stat } from 'node:fs/promises'
import { printable } from '#shared/documents/export/characters.ts'
import { isCut } from '#shared/record/recovered.ts'
import { MAX_RECOVERY_BYTES } from '#shared/wire/recoveryFile.ts'
import { describeLoss, RECOVERY_WORDS } from '#shared/wire/recoveryWords.ts'
import { type NamedBytes, RecoveryError } from '../features/recovery/readRecoveryFile.ts'
import { commitRecovery, prepareRecovery } from '../features/recovery/recoverCommittee.ts'
import { ApiError } from '../lib/apiError.ts'
import { errorMessage } from '../lib/errors.ts'
import { tr } from '../lib/locale.ts'
import { createChairLink } from './chairLink.ts'
import { addressOf, CliError, command, withNewData } from './command.ts'

const USAGE = `${tr('用法：', 'Usage: ')}gongni recover FILE... [--chair NAME] [--partial] [--data DIR]`
const words = tr('zh', 'en') === 'zh' ? RECOVERY_WORDS['zh-Hans'] : RECOVERY_WORDS.en

const refuse = (why: string): never => {
  throw new CliError(printable(tr('没有恢复任何数据。', 'Nothing was recovered. ') + why))
}

function explain(cause: unknown): never {
  if (cause instanceof RecoveryError) return refuse(words.problems[cause.problem](cause.file))
  if (cause instanceof ApiError && cause.code === 'link-used')
    return refuse(
      tr('这里已有委员会，请用空的数据文件夹。', 'A committee exists here. Use an empty data folder.'),
    )
  return refuse(errorMessage(cause))
}

async function readInputs(paths: readonly string[]): Promise<NamedBytes[]> {
  const inputs: NamedBytes[] = []
  let size = 0
  for (const name of paths) {
    size += (await stat(name)).size
    if (size > MAX_RECOVERY_BYTES) throw new RecoveryError(name, 'too-large')
    inputs.push({ name, bytes: await readFile(name) })
  }
  return inputs
}

/** `recover FILE…`: rebuilds a committee from its members' recovery files. */
export const recover = command(
  { chair: { type: 'string' }, partial: { type: 'boolean', default: false } },
  async ({ config, values, positionals }) => {
    if (positionals.length === 0) throw new CliError(USAGE, 2)
    const recovery = await readInputs(positionals)
      .then((inputs) => prepareRecovery(inputs, Date.now()))
      .catch(explain)
    const { committee, titles, members, chairs, unknownRoles, losses } = recovery.report
    const notes = losses.map((loss) => `- ${describeLoss(loss, words)}`)
    if (unknownRoles > 0) notes.push(`- ${words.unknownRoles(unknownRoles)}`)
    console.log(
      printable([words.contents(committee, titles.length, members), words.missing, ...notes].join('\n')),
    )
    if (losses.some(isCut) && !values.partial)
      refuse(
        tr(
          '请增减恢复文件后再试，或加上 --partial 接受以上缺失。',
          'Try other files, or accept these losses with --partial.',
        ),
      )
    const [chair, other] = chairs.filter(({ name }) => name === (values.chair ?? name))
    if (chair === undefined || other !== undefined)
      return refuse(
        tr('请用 --chair 写明主席：', 'Name the chair with --chair: ') +
          chairs.map(({ name }) => name).join(tr('、', ', ')),
      )
    return withNewData(config, async (store) => {
      await commitRecovery(store, recovery, {
        chair: chair.id,
        byOperator: true,
        finish: () => Promise.resolve(),
      }).catch(explain)
      const address = await addressOf(store, config)
      const link = await createChairLink(store, address, recovery.committee.id, { name: chair.name })
      console.log(printable(`${tr('已恢复。', 'Recovered. ')}${words.comeBack}\n${link}`))
      return 0
    })
  },
)
