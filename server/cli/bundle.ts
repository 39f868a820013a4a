import { createBundle } from '../features/publish/bundle.ts'
import { ApiError } from '../lib/apiError.ts'
import { errorMessage } from '../lib/errors.ts'
import { tr } from '../lib/locale.ts'
import { command, withPlan, CliError, cliError } from './command.ts'
import { writeOutput } from './output.ts'

/** `bundle PLAN [-o FILE]`: prints the path written. */
export const bundle = command({ out: { type: 'string', short: 'o' } }, ({ config, values, positionals }) =>
  withPlan(config, positionals, async (store, plan) => {
    const created = await createBundle(store, plan).catch((cause: unknown) => {
      const isKeyLost = cause instanceof ApiError && cause.code === 'key-lost'
      const why = isKeyLost ? tr('原来的签名密钥已丢失。', 'its signing key was lost.') : errorMessage(cause)
      throw new CliError(tr('无法生成存档凭证：', 'Cannot create the bundle: ') + why)
    })
    if (created === null)
      throw cliError('这份计划尚未通过，没有存档凭证。', 'The plan is not adopted, so it has no bundle.')
    writeOutput(values.out, created.name, created.file)
    return 0
  }),
)
