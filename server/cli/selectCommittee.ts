import type { CommitteeId } from '#shared/plan/ids.ts'
import { isSameName } from '../features/people/names.ts'
import { tr } from '../lib/locale.ts'
import type { Store } from '../store/store.ts'
import { CliError, cliError } from './command.ts'

export const COMMITTEE_OPTION = { committee: { type: 'string' } } as const

/** Resolves `--committee ID|NAME`, which is optional while there is only one committee. Throws CliError. */
export async function selectCommittee(store: Store, wanted: string | undefined): Promise<CommitteeId> {
  const [match, another] = (await store.committees.list()).filter(
    ({ id, name }) => wanted === undefined || id === wanted || isSameName(name, wanted),
  )
  if (another !== undefined)
    throw cliError(
      '有多个委员会，请用 --committee 写明编号。gongni committee list 列出全部委员会。',
      'There are several committees. Choose one with --committee ID; see gongni committee list.',
      2,
    )
  if (match !== undefined) return match.id
  throw new CliError(
    wanted === undefined
      ? tr(
          '还没有委员会。请启动服务器，打开它显示的主席链接。',
          'There is no committee yet. Start the server and open the chair’s link it prints.',
        )
      : tr(
          `没有这个委员会：${wanted}。gongni committee list 列出全部委员会。`,
          `No such committee: ${wanted}. See gongni committee list.`,
        ),
  )
}
