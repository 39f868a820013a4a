import { PlanId } from '#shared/plan/ids.ts'
import { OPERATOR_VIEWER } from '../../../features/export/viewer.ts'
import { loadBinder, streamBinder } from '../export/binder.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { localDate } from '../../../lib/localDate.ts'
import { tr } from '../../../lib/locale.ts'
import { addressOf, command, needData, withData, CliError } from '../../../cli/command.ts'
import { streamOutput } from '../../../cli/output.ts'
import { runBinderJob } from '../export/jobs.ts'

/** `binder PLAN [-o FILE]`: prints the path written. */
export const binder = command({ out: { type: 'string', short: 'o' } }, ({ config, values, positionals }) => {
  const id = PlanId.safeParse(positionals[0]).data
  if (id === undefined || positionals.length > 1)
    throw new CliError(tr('请给出一份计划的 ID。', 'Name one plan ID.'), 2)
  needData(config)
  return withData(config, async (store) => {
    if ((await store.plans.find(id)) === null)
      throw new CliError(tr(`没有这份计划：${id}`, `No such plan: ${id}`))
    const address = await addressOf(store, config)
    const server = { store, now: Date.now, url: () => address }
    const job = await loadBinder(server, id, OPERATOR_VIEWER, { today: localDate(new Date()) }).catch(
      (cause: unknown) => {
        if (!(cause instanceof ApiError)) throw cause
        throw new CliError(tr('只有已通过的计划才有台账。', 'Only an adopted plan has a binder.'))
      },
    )
    const { name, bytes } = await runBinderJob(job)
    await streamOutput(values.out, name, streamBinder(store, bytes))
    return 0
  })
})
