/** The soak builds and runs the image. These catch a change elsewhere that would break it. */
import { existsSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readConfig } from '../../server/lib/config.ts'
import { source } from '../harness/programs.ts'

const read = (file: string): string => readFileSync(source(file), 'utf8')

test('the paths that the container’s files name exist', () => {
  const paths = [
    ...(read('.dockerignore').match(/(?<=^!).+/gmu) ?? []),
    ...(read('Dockerfile').match(/\bserver\/[\w/.]+/gu) ?? []),
    ...(read('compose.yaml').match(/(?<=- \.\/)[^:]+/gu) ?? []),
  ]
  expect(paths).toContain('server/plugins/hosting/Caddyfile')
  expect(paths.filter((path) => !existsSync(source(path)))).toEqual([])
})

test('compose.yaml passes on every setting, but those for where Gongni listens and keeps its data', () => {
  const names = new Set<string>()
  readConfig(new Proxy({}, { get: (_environment, name: string) => void names.add(name) }), [])
  const passed: string[] = read('compose.yaml').match(/\bGONGNI_\w+(?=:)/gu) ?? []
  expect([...names].filter((name) => name.startsWith('GONGNI_') && !passed.includes(name)).sort()).toEqual(
    ['DATA', 'HOST', 'HTTPS_PORT', 'LAN', 'PORT', 'TLS_CERT', 'TLS_KEY'].map((name) => `GONGNI_${name}`),
  )
})
