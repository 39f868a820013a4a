/** A search for an export's name must find one thing. */
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { source } from '../harness/programs.ts'

const DECLARATION = /^export (?:abstract |async )?(?:const|let|function\*?|type|class|interface) (\w+)/gmu

/** A plugin, and the list of them, has the same name in client, server and shared. */
const PLUGIN_ENTRY = /^\w+\/(plugins\/(?:\w+\/)?index\.ts)$/u

test('no two source files export one name', () => {
  const exporters = new Map<string, Set<string>>()
  for (const file of globSync('{client,server,shared}/**/*.{ts,tsx}', { cwd: source('.') })) {
    const exporter = file.replaceAll('\\', '/').replace(PLUGIN_ENTRY, '$1')
    for (const [, name = ''] of readFileSync(source(file), 'utf8').matchAll(DECLARATION))
      exporters.set(name, (exporters.get(name) ?? new Set<string>()).add(exporter))
  }
  expect(exporters.get('Plan')).toContain('shared/plan/plan.ts')
  expect([...exporters].filter(([, files]) => files.size > 1)).toEqual([])
})
