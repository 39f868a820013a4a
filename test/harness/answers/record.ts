/** `node test/harness/answers/record.ts CHECKOUT`: records what an installed checkout of the last release answers. */
import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { gzipSync } from 'node:zlib'
import { releasedPath } from '../released.ts'
import { differences } from './compare.ts'
import { probe } from './probes.ts'

const [folder] = process.argv.slice(2)
if (folder === undefined) throw new Error('Name the folder of a released checkout.')

const root = resolve(folder)
const checkout = { root, program: (path: string): string => join(root, path) }
const [answers, again] = await Promise.all([probe(checkout), probe(checkout)])
const unstable = differences(answers, again, '')
if (unstable.length > 0) throw new Error(`Two runs differ:\n${unstable.join('\n')}`)

const file = releasedPath('e98e80d', 'answers.json.gz')
writeFileSync(file, gzipSync(JSON.stringify(answers), { level: 9 }))
console.log(`${Object.keys(answers).length} answers are in ${file}`)
