import { PlanId } from '#shared/plan/ids.ts'
import { planName } from '#shared/plan/blocks/planName.ts'
import { withOwners } from '#shared/writing/import/withOwners.ts'
import { encodePlan } from '../features/import/importJobs.ts'
import { storePlan } from '../features/plans/lifecycle.ts'
import { tr } from '../lib/locale.ts'
import { randomId } from '../store/secrets.ts'
import { cliError, command, needData, withData } from './command.ts'
import { openPlans } from './read.ts'
import { COMMITTEE_OPTION, selectCommittee } from './selectCommittee.ts'

/** `import FILE`: makes each of the file's plans, or none, and prints their ids as JSON. The server may be running. */
export const importCommand = command(
  { ...COMMITTEE_OPTION, 'keep-all': { type: 'boolean' } },
  async ({ config, values, positionals }) => {
    const [file] = positionals
    if (file === undefined || positionals.length > 1)
      throw cliError('请给出一个文件：gongni import FILE', 'Name one file: gongni import FILE', 2)
    needData(config)
    const read = await openPlans(file, values['keep-all'])
    const parts = read.plans.map((part) => ({ id: PlanId.parse(randomId()), part }))
    await withData(config, async (store) => {
      const committee = await selectCommittee(store, values.committee)
      const people = (await store.members.list(committee)).map(({ name }) => name)
      const imports = parts.map(({ id, part }) => {
        const encoded = encodePlan(withOwners(part, people))
        if (encoded === null)
          throw cliError(`${file} 太长。请只保留计划。`, `${file} is too long. Keep only the plan.`)
        return { id, encoded }
      })
      const now = Date.now()
      const insertAll = async (): Promise<void> => {
        const move = await store.moves.find('departure', committee)
        if (move !== null)
          throw cliError(
            `委员会正在搬到 ${move.to}，请到那里导入。`,
            `The committee is moving to ${move.to}. Import the file there.`,
          )
        const { user } = await store.invites.createAuthor('Gongni', now)
        const operator = { committee, user, session: 'operator', role: 'chair' } as const
        // The home page lists the newest first, so earlier times keep the file's order.
        for (const [index, { id, encoded }] of imports.entries())
          await storePlan(store, operator, id, encoded, now - index, encoded.versionName)
      }
      await store.transaction(insertAll, { committee })
    })
    const plans = parts.map(({ id, part }) => ({ id, title: planName(part.front, part.blocks) }))
    if (plans.length > 1)
      console.error(
        tr(
          `${file} 里有 ${plans.length} 份，已分别导入；plan 是第一份。`,
          `${file} holds ${plans.length} plans. Each was imported; “plan” is the first.`,
        ),
      )
    console.log(JSON.stringify({ plan: plans[0]?.id, plans, omitted: read.omitted }, null, 2))
    return 0
  },
)
