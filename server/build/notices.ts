/** The licence notices of the packages in a bundle. Vite's own `build.license` misses those of web workers. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'
import { z } from 'zod'

export const NOTICES_FILE = 'third-party-notices.txt'

const Manifest = z.object({
  name: z.string(),
  version: z.string(),
  license: z.string().catch('see its repository'),
  author: z
    .union([z.string(), z.object({ name: z.string() }).transform(({ name }) => name)])
    .catch('its authors'),
  dependencies: z.record(z.string(), z.string()).default({}),
})

/** The folder of the package that holds a module, if any does. */
const packageOf = (id: string): string | undefined =>
  /^\0?(.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+)[\\/]/.exec(id)?.[1]

function findDependency(from: string | undefined, name: string): string | undefined {
  if (from === undefined) return undefined
  const folder = join(from, 'node_modules', name)
  const parent = /^(.*)[\\/]node_modules[\\/]/.exec(from)?.[1]
  return existsSync(folder) ? folder : findDependency(parent, name)
}

export const licenceNotice = (title: string, text: string): string =>
  `${'='.repeat(78)}\n${title}\n\n${text.trim()}\n\n`

export class LicenceNotices {
  private readonly folders = new Set<string>()

  add(folder: string | undefined): void {
    if (folder !== undefined) this.folders.add(folder)
  }

  /** Collects the packages of a build. */
  collect(): Plugin {
    return {
      name: 'gongni-collect-notices',
      generateBundle: (_options, bundle) => {
        for (const output of Object.values(bundle))
          if (output.type === 'chunk') for (const id of output.moduleIds) this.add(packageOf(id))
      },
    }
  }

  /** Writes them beside the build, where the service worker does not cache them. */
  write(): Plugin {
    return {
      name: 'gongni-write-notices',
      writeBundle: ({ dir = '' }) => writeFileSync(join(dir, NOTICES_FILE), this.text()),
    }
  }

  /** With their dependencies, because some packages ship those inlined. */
  text(): string {
    const notices = new Set<string>()
    for (const folder of this.folders) {
      const manifest = Manifest.parse(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')))
      for (const name of Object.keys(manifest.dependencies))
        if (!name.startsWith('@types/')) this.add(findDependency(folder, name))
      const texts = readdirSync(folder, { withFileTypes: true })
        .filter((entry) => entry.isFile() && /licen[cs]e|^copying|^notice/i.test(entry.name))
        .map(({ name }) => readFileSync(join(folder, name), 'utf8'))
      const { name, version, license, author } = manifest
      const text =
        texts.join('\n') ||
        `Copyright ${author}. The package has no licence file; see https://www.npmjs.com/package/${name}`
      notices.add(licenceNotice(`${name} ${version} (${license})`, text))
    }
    return [...notices].toSorted().join('')
  }
}
