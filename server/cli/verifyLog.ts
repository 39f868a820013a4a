import { bilingual, tr } from '../lib/locale.ts'
import { command, withData, CliError } from './command.ts'

/**
 * `verify-log [--data DIR]`: walks every plan's text and the whole record as they stand at one moment, and
 * names the first row that does not hold. The server may run meanwhile.
 */
export const verifyLog = command({}, async ({ config }) => {
  return withData(config, async (store) => {
    const result = await store.verify()
    if ('corruption' in result) {
      const fault = result.corruption
      throw new CliError(
        `${bilingual('第一处损坏', 'the first broken row')}: ${fault.table} (${fault.row}): ${fault.why}${tr('。请用 restore 恢复最近的备份。', '. Restore the latest backup.')}`,
      )
    }
    console.log(
      `${bilingual('完好', 'sound')}: ${result.plans} plans, ${result.updates} updates, ${result.events} events`,
    )
    return 0
  })
})
