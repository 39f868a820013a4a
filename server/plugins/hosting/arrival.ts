/** `--from`: the data of a committee that moves here. */
import { resolve } from 'node:path'
import { CliError } from '../../cli/command.ts'
import { prepareArrival } from '../../features/move/arrival.ts'
import type { Config } from '../../lib/config.ts'
import { errorMessage } from '../../lib/errors.ts'
import { tr } from '../../lib/locale.ts'
import { SETTINGS } from './places.ts'

export type Arrival = Awaited<ReturnType<typeof prepareArrival>>

/** Changes nothing. The settings are the service's. Throws CliError. */
export async function checkArrival(
  folder: string,
  url: string,
  { data, databaseUrl }: Pick<Config, 'data' | 'databaseUrl'>,
): Promise<Arrival> {
  if (databaseUrl !== null)
    throw new CliError(
      tr(
        `--from 只能把数据放进 SQLite，而 ${SETTINGS} 里设了 DATABASE_URL（PostgreSQL）。请先去掉那一行再安装，之后可以用 gongni move 把数据迁移到 PostgreSQL。`,
        `--from puts the data into SQLite, but ${SETTINGS} sets DATABASE_URL (PostgreSQL). Remove that line and install. Afterwards, gongni move can take the data to PostgreSQL.`,
      ),
    )
  return prepareArrival({ from: resolve(folder), data, url }).catch((cause: unknown) => {
    throw new CliError(errorMessage(cause))
  })
}
