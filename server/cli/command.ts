import { existsSync } from 'node:fs'
import { parseArgs, type ParseArgsOptionsConfig } from 'node:util'
import { PlanId } from '#shared/plan/ids.ts'
import { publicUrl } from '../lib/addresses.ts'
import { type Config, readConfig } from '../lib/config.ts'
import { errorMessage } from '../lib/errors.ts'
import { tr } from '../lib/locale.ts'
import { databaseFile } from '../store/sqlite/connection.ts'
import type { Store } from '../store/store.ts'
import type { PlanRecord } from '../store/text/plans.ts'
import { CliError, cliError } from './cliError.ts'

export { CliError, cliError }

/** A command's words and the settings; every command takes --data DIR (default GONGNI_DATA). */
export type Given<O extends ParseArgsOptionsConfig> = {
  config: Config
  values: ReturnType<typeof parseArgs<{ options: O }>>['values']
  positionals: string[]
}

const ID_LIKE_OPTION = /^-[\w-]{21}$/

/** One id in 64 begins with a hyphen: it is no option, but the value of the option before it, or a word. */
export function idsApart(args: readonly string[]): string[] {
  const [options, ids]: [string[], string[]] = [[], []]
  for (const arg of args) {
    const before = options.at(-1)
    if (!ID_LIKE_OPTION.test(arg)) options.push(arg)
    else if (before?.startsWith('--') === true && !before.includes('='))
      options.splice(-1, 1, `${before}=${arg}`)
    else ids.push(arg)
  }
  return ids.length === 0 ? options : [...options, '--', ...ids]
}

function given<O extends ParseArgsOptionsConfig>(args: readonly string[], options: O): Given<O> {
  try {
    const { values, positionals } = parseArgs({
      args: idsApart(args),
      allowPositionals: true,
      options: { ...options, data: { type: 'string' as const } },
    })
    const data: unknown = 'data' in values ? values.data : undefined
    const config = readConfig(process.env, typeof data === 'string' ? ['--data', data] : [])
    return { config, values, positionals }
  } catch (cause) {
    throw new CliError(errorMessage(cause), 2)
  }
}

/** Defines a command. A CliError is printed and sets the exit code. */
export const command =
  <O extends ParseArgsOptionsConfig>(options: O, work: (words: Given<O>) => number | Promise<number>) =>
  async (args: readonly string[]): Promise<number> => {
    try {
      return await work(given(args, options))
    } catch (cause) {
      if (!(cause instanceof CliError)) throw cause
      console.error(cause.message)
      return cause.code
    }
  }

type Location = Pick<Config, 'data' | 'databaseUrl'>

/** Throws CliError when there is no data in the folder: a typing slip must not make an empty committee. */
export function needData({ data: folder, databaseUrl }: Location): void {
  if (databaseUrl === null && !existsSync(databaseFile(folder)))
    throw cliError(
      `${folder} 里没有共拟的数据。请用 --data 或 GONGNI_DATA 指出数据文件夹。`,
      `There is no Gongni data in ${folder}. Name the data folder with --data or GONGNI_DATA.`,
    )
}

/** The server's public address: the setting, or what the server that runs on the folder noted. */
export const addressOf = async (store: Store, config: Config): Promise<string> =>
  config.url ?? (await store.meta.address()) ?? publicUrl(config, config.port)

/** Backs up and migrates an earlier version's data. Call it before anything opens the store. */
export async function prepareData({ data, databaseUrl }: Location): Promise<void> {
  // A command that is given a file needs no database drivers.
  if (databaseUrl === null) await (await import('../store/backup/prepareFolder.ts')).prepareFolder(data)
  else await (await import('../store/backup/preparePostgres.ts')).preparePostgres(databaseUrl, data)
}

async function open({ data, databaseUrl }: Location): Promise<Store> {
  const { connectStore } = await import('../store/open.ts')
  try {
    await prepareData({ data, databaseUrl })
    return await connectStore(databaseUrl ?? data)
  } catch (cause) {
    const prefix = databaseUrl === null ? tr(`${data} 打不开：`, `Cannot open ${data}: `) : ''
    throw new CliError(prefix + errorMessage(cause))
  }
}

/** Opens or creates the store while `work` runs. Servers may be running on it. */
export async function withNewData<T>(location: Location, work: (store: Store) => Promise<T>): Promise<T> {
  await using store = await open(location)
  return await work(store)
}

/** The same for data that must exist. */
export function withData<T>(location: Location, work: (store: Store) => Promise<T>): Promise<T> {
  needData(location)
  return withNewData(location, work)
}

/** The same for one stored plan, which is the command's only word. */
export function withPlan<T>(
  location: Location,
  words: readonly string[],
  work: (store: Store, plan: PlanRecord) => Promise<T>,
): Promise<T> {
  const id = PlanId.safeParse(words[0]).data
  if (id === undefined || words.length > 1) throw cliError('请给出一份计划的 ID。', 'Name one plan ID.', 2)
  return withData(location, async (store) => {
    const plan = await store.plans.find(id)
    if (plan === null) throw cliError(`没有这份计划：${id}`, `No such plan: ${id}`)
    return work(store, plan)
  })
}
