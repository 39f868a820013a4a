import { join } from 'node:path'

/** A program's source file, given its path from the project's root. */
export const source = (path: string): string => join(import.meta.dirname, '../..', path)

/** Its bundle under `npm test` (see test/bundleServer.ts), otherwise its source. */
export function program(path: string): string {
  const bundle = process.env['GONGNI_TEST_BUNDLE']
  return bundle === undefined ? source(path) : join(bundle, `${path}.mjs`)
}
