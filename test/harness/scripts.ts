import { globSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'

const ASSETS = join(import.meta.dirname, '../../dist/assets')

/** Matches the URL of the built script that contains this text, so tests do not depend on how chunks are grouped. */
export function scriptWith(text: string): RegExp {
  const file = globSync(join(ASSETS, '*.js')).find((path) => readFileSync(path, 'utf8').includes(text))
  if (file === undefined) throw new Error(`no built script contains ${text}`)
  return new RegExp(`/assets/${basename(file)}$`, 'u')
}
