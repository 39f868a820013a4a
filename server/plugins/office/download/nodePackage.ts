import { execSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { extract } from 'tar'
import { z } from 'zod'
import { PACKAGE_ROOT } from './app.ts'

const Versioned = z.object({ version: z.string(), integrity: z.string().optional() })
const Lock = z.object({ packages: z.record(z.string(), z.unknown()) })

const readJson = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'))

/** The folder of one of the lock file's Node packages: the installed one, or else fetched by npm into `scratch`. */
export async function nodePackage(
  name: string,
  scratch: string,
): Promise<{ folder: string; version: string }> {
  const { packages } = Lock.parse(readJson(join(PACKAGE_ROOT, 'package-lock.json')))
  const { version, integrity } = Versioned.parse(packages[`node_modules/${name}`])
  const folder = join(scratch, name)
  const found = [join(PACKAGE_ROOT, 'node_modules', name), folder].find((one) => {
    const manifest = join(one, 'package.json')
    return existsSync(manifest) && Versioned.parse(readJson(manifest)).version === version
  })
  if (found !== undefined) return { folder: found, version }

  mkdirSync(folder)
  execSync(`npm pack ${name}@${version} --prefer-offline --loglevel=error`, {
    cwd: scratch,
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  const file = join(scratch, `${name}-${version}.tgz`)
  if (`sha512-${createHash('sha512').update(readFileSync(file)).digest('base64')}` !== integrity)
    throw new Error(`${name}@${version} from the registry does not match package-lock.json`)
  await extract({ file, cwd: folder, strip: 1, filter: (path) => !/^package\/(include|share)\//.test(path) })
  return { folder, version }
}
