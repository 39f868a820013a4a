/** The data of a committee that moves here. */
import { resolve } from 'node:path'
import { CliError, cliError } from '../../cli/command.ts'
import { prepareArrival } from '../../features/move/arrival.ts'
import type { Config } from '../../lib/config.ts'
import { errorMessage } from '../../lib/errors.ts'

export type Arrival = Awaited<ReturnType<typeof prepareArrival>>

/** Changes nothing. The settings are the service's. Throws CliError. */
export async function checkArrival(
  folder: string,
  url: string,
  { data, databaseUrl }: Pick<Config, 'data' | 'databaseUrl'>,
): Promise<Arrival> {
  if (databaseUrl !== null)
    throw cliError(
      '搬来的数据只能放进 SQLite，而设置里有 DATABASE_URL（PostgreSQL）。请先去掉那一行再试，之后可以用 gongni move 把数据迁移到 PostgreSQL。',
      'The data arrives in SQLite, but the settings have DATABASE_URL (PostgreSQL). Remove that line and try again. Afterwards, gongni move can take the data to PostgreSQL.',
    )
  return prepareArrival({ from: resolve(folder), data, url }).catch((cause: unknown) => {
    throw new CliError(errorMessage(cause))
  })
}
