/** Global setup: builds the page once per run, into a temporary folder. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'

declare module 'vitest' {
  interface ProvidedContext {
    componentBuild: string
  }
}

export function setup(project: TestProject): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-component-'))
  const config = join(import.meta.dirname, 'vite.config.ts')
  // In a process of its own, because vitest's NODE_ENV would select React's development build.
  execFileSync(
    process.execPath,
    ['node_modules/vite/bin/vite.js', 'build', '--config', config, '--outDir', folder, '--logLevel', 'error'],
    { cwd: project.config.root, env: { ...process.env, NODE_ENV: 'production' }, stdio: 'inherit' },
  )
  project.provide('componentBuild', folder)
  return () => rmSync(folder, { recursive: true })
}
