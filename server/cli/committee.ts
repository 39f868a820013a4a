import type { CommitteeId } from '#shared/plan/ids.ts'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { isJoinedChair } from '../features/people/chairs.ts'
import { createCommittee } from '../features/people/founding.ts'
import { appointChair } from '../features/people/membership.ts'
import { cleanName, findByName, isSameName } from '../features/people/names.ts'
import { findByFormerName } from '../features/people/renaming.ts'
import { bilingual, tr } from '../lib/locale.ts'
import type { Store } from '../store/store.ts'
import { exportCommittee, importCommittee } from './archive.ts'
import { createChairLink } from './chairLink.ts'
import { addressOf, command, withData, withNewData, CliError, cliError } from './command.ts'
import { COMMITTEE_OPTION, selectCommittee } from './selectCommittee.ts'

const USAGE = `${tr('用法：', 'Usage: ')}gongni committee add NAME [--chair NAME] [--federation] | chair NAME [--new] | promote ID | list | export | import FILE`

function parseName(text: string): string {
  const name = cleanName(text)
  if (name === null)
    throw cliError(
      `名称应为 1 至 ${MAX_NAME_LENGTH} 个字。`,
      `A name needs 1 to ${MAX_NAME_LENGTH} characters.`,
      2,
    )
  return name
}

async function create(store: Store, name: string, chair: string | undefined): Promise<CommitteeId> {
  const existing = (await store.committees.list()).find((other) => isSameName(other.name, name))
  if (existing !== undefined) {
    const hint = `gongni chair-link --committee ${existing.id}`
    throw cliError(`已有“${name}”。重新生成主席链接：${hint}`, `${name} exists. For a new link, run ${hint}`)
  }
  if (chair === undefined) return store.committees.create(name, Date.now())
  return (await createCommittee(store, { committee: name, chair }, Date.now())).committee
}

const add = command(
  { chair: { type: 'string' }, federation: { type: 'boolean' } },
  ({ config, values, positionals: [, given, extra] }) => {
    if (given === undefined || extra !== undefined) throw new CliError(USAGE, 2)
    const name = parseName(given)
    const chair = values.chair === undefined ? undefined : parseName(values.chair)
    return withNewData(config, async (store) => {
      const id = await store.transaction(() => create(store, name, chair))
      if (values.federation) await store.federations.add(id)
      console.log(`${bilingual('委员会编号', 'committee')}: ${id}`)
      console.log(await createChairLink(store, await addressOf(store, config), id))
      return 0
    })
  },
)

function noSuchMember(name: string, members: readonly MemberRow[]): CliError {
  const names = members.map((member) => member.name).join(tr('、', ', '))
  return cliError(
    `名单里没有“${name}”。要任命名单以外的人，请加上 --new。现在的名单：${names}`,
    `${name} is not a member. Add --new to appoint somebody new. Members: ${names}`,
  )
}

const appoint = command(
  { ...COMMITTEE_OPTION, new: { type: 'boolean' } },
  ({ config, values, positionals: [, given, extra] }) => {
    if (given === undefined || extra !== undefined) throw new CliError(USAGE, 2)
    const wanted = parseName(given)
    return withData(config, async (store) => {
      const committee = await selectCommittee(store, values.committee)
      const member = await store.transaction(async () => {
        const found =
          findByName(await store.members.listWithGuests(committee), wanted) ??
          (values.new ? undefined : await findByFormerName(store, committee, wanted))
        if (found === undefined && !values.new)
          throw noSuchMember(wanted, await store.members.list(committee))
        if (found === undefined || !isJoinedChair(found))
          await appointChair(store, committee, found ?? wanted, Date.now())
        return found
      })
      const name = member?.name ?? wanted
      console.log(
        tr(
          `${name}现在是主席。原来的主席仍在名单里，可由${name}在成员页调整或移出。`,
          `${name} is now a chair, and can change or remove earlier chairs on the people page.`,
        ),
      )
      // Whoever has joined keeps their own devices, so the operator gets no link to sign in as them.
      if ((member?.joinedAt ?? null) === null)
        console.log(await createChairLink(store, await addressOf(store, config), committee, { name }))
      return 0
    })
  },
)

const promote = command({}, ({ config, positionals: [, wanted] }) => {
  if (wanted === undefined) throw new CliError(USAGE, 2)
  return withData(config, async (store) => {
    await store.federations.add(await selectCommittee(store, wanted))
    return 0
  })
})

const list = command({}, ({ config }) => {
  return withData(config, async (store) => {
    const rows = []
    for (const row of await store.committees.list()) {
      const members = await store.members.list(row.id)
      const chairs = members.filter(isJoinedChair).map(({ name }) => name)
      rows.push({
        ...row,
        isFederation: await store.federations.has(row.id),
        federation: (await store.federations.parentOf(row.id))?.id ?? null,
        chairs,
        people: members.length,
        plans: (await store.plans.list(row.id)).length,
      })
    }
    console.log(JSON.stringify(rows, null, 2))
    return 0
  })
})

const SUBCOMMANDS = new Map(
  Object.entries({ add, chair: appoint, promote, list, export: exportCommittee, import: importCommittee }),
)

export function committee(args: readonly string[]): number | Promise<number> {
  const run = SUBCOMMANDS.get(args[0] ?? '')
  if (run !== undefined) return run(args)
  console.error(USAGE)
  return 2
}
