import { CliError, cliError, command } from '../../cli/command.ts'
import { errorMessage } from '../../lib/errors.ts'
import { checkArrival } from './arrival.ts'

/** `arrive FOLDER` does what `install --from` does with the data, for a server that runs in another way. */
export const arriveCommand = command({}, async ({ config, positionals: [folder, extra] }) => {
  if (folder === undefined || extra !== undefined || config.url === null)
    throw cliError(
      '请把 GONGNI_URL 设为新网址，并写明复制来的数据文件夹：gongni arrive FOLDER',
      'Set GONGNI_URL to the new address, and name the copied data folder: gongni arrive FOLDER',
      2,
    )
  const { summary, take } = await checkArrival(folder, config.url, config)
  await take().catch((cause: unknown) => {
    throw new CliError(errorMessage(cause))
  })
  console.log(summary)
  return 0
})
