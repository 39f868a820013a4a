import type { CommitteeId } from '#shared/plan/ids.ts'
import { isJoinedChair } from '../features/people/chairs.ts'
import { FIRST_CHAIR_DAYS, inviteFirstChair } from '../features/people/invitations.ts'
import { issueLoginLink, RECOVERY_LINK_MS, revokeLinksOf } from '../features/people/logins.ts'
import { findByFormerName } from '../features/people/renaming.ts'
import { bilingual, tr } from '../lib/locale.ts'
import type { Store } from '../store/store.ts'
import { addressOf, command, withData, cliError } from './command.ts'
import { COMMITTEE_OPTION, selectCommittee } from './selectCommittee.ts'

/** A line with a chair's login link, or with an invitation if no chair has joined yet. */
export async function createChairLink(
  store: Store,
  address: string,
  committee: CommitteeId,
  { name, endOthers = false }: { name?: string | undefined; endOthers?: boolean } = {},
): Promise<string> {
  const chairs = (await store.members.list(committee)).filter(isJoinedChair)
  if (chairs.length === 0) {
    const label = bilingual(
      `主席的邀请链接，${FIRST_CHAIR_DAYS} 天内可用一次`,
      `a one-time link for the chair, for ${FIRST_CHAIR_DAYS} days`,
    )
    return `${label}: ${address}/join#${await inviteFirstChair(store, committee, Date.now())}`
  }
  const named = name === undefined ? chairs : chairs.filter((chair) => chair.name === name)
  const renamed = name === undefined ? undefined : await findByFormerName(store, committee, name)
  const chair = named[0] ?? chairs.find(({ id }) => id === renamed?.id)
  if (chair === undefined || named.length > 1) {
    const names = chairs.map((one) => one.name).join(tr('、', ', '))
    throw cliError(
      `请写明是哪位主席：gongni chair-link 姓名。现在的主席：${names}`,
      `Name the chair: gongni chair-link NAME. Current chairs: ${names}`,
    )
  }
  const { token } = await store.transaction(async () => {
    if (endOthers) {
      await store.sessions.endAll(chair.id)
      await revokeLinksOf(store, chair.id)
    }
    return issueLoginLink(store, { user: chair.id, committee }, chair.id, RECOVERY_LINK_MS, Date.now())
  })
  const label = bilingual(
    `${chair.name}的登录链接，24 小时内可用一次`,
    'a one-time link for the chair, for 24 hours',
  )
  return `${label}: ${address}/login#${token}`
}

/** `chair-link [NAME] [--end-others]`: prints a one-time link for a chair who has no signed-in device. */
export const chairLink = command(
  { ...COMMITTEE_OPTION, 'end-others': { type: 'boolean', default: false } },
  ({ config, values, positionals: [name] }) => {
    return withData(config, async (store) => {
      const committee = await selectCommittee(store, values.committee)
      const address = await addressOf(store, config)
      console.log(await createChairLink(store, address, committee, { name, endOthers: values['end-others'] }))
      return 0
    })
  },
)
