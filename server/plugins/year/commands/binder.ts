import { OPERATOR_VIEWER } from '../../../features/export/viewer.ts'
import { loadBinder, streamBinder } from '../export/binder.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { localDate } from '../../../lib/localDate.ts'
import { addressOf, command, withPlan, cliError } from '../../../cli/command.ts'
import { streamOutput } from '../../../cli/output.ts'
import { runBinderJob } from '../export/jobs.ts'

/** `binder PLAN [-o FILE]`: prints the path written. */
export const binder = command({ out: { type: 'string', short: 'o' } }, ({ config, values, positionals }) =>
  withPlan(config, positionals, async (store, { id }) => {
    const address = await addressOf(store, config)
    const server = { store, now: Date.now, url: () => address }
    const job = await loadBinder(server, id, OPERATOR_VIEWER, { today: localDate(new Date()) }).catch(
      (cause: unknown) => {
        if (!(cause instanceof ApiError)) throw cause
        throw cliError('只有已通过的计划才有台账。', 'Only an adopted plan has a binder.')
      },
    )
    const { name, bytes } = await runBinderJob(job)
    await streamOutput(values.out, name, streamBinder(store, bytes))
    return 0
  }),
)
