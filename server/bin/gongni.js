#!/usr/bin/env node
// This file is JavaScript, so that an old Node gets as far as the message.
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'

/** @type {{ engines: { node: string } }} */
const { engines } = createRequire(import.meta.url)('../../package.json')
const needed = Number(engines.node.replace('>=', ''))
if (Number.parseInt(process.versions.node, 10) < needed) {
  console.error(
    `共拟需要 Node ${needed} 或更新的版本，请先安装 / Gongni needs Node ${needed} or newer: https://nodejs.org`,
  )
  process.exit(1)
}

// A checkout runs its source; an installed package has only lib/.
const entry = ['../cli/gongni.ts', '../../lib/server/cli/gongni.js']
  .map((path) => new URL(path, import.meta.url))
  .find((url) => existsSync(url))

if (entry === undefined) {
  console.error(
    '共拟尚未构建。请允许安装脚本后重新安装，或改用 .tgz 安装包。\n' +
      'Gongni was not built. Reinstall it with install scripts allowed, or install the .tgz package.',
  )
  process.exit(1)
}
await import(entry.href)
