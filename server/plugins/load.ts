import type { ServerPlugin } from './types.ts'

let plugins: Promise<readonly ServerPlugin[]> | undefined

/** The list, for operations that plugins call themselves: importing it at the top would be a cycle. */
export const loadPlugins = (): Promise<readonly ServerPlugin[]> =>
  (plugins ??= import('./index.ts').then(({ PLUGINS }) => PLUGINS))
