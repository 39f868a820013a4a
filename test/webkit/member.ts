/** What a member does in every WebKit test. */
import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import type { Release } from '#shared/wire/release.ts'
import { source } from '../harness/programs.ts'
import type { WebKit } from './driver.ts'
import type { WebKitWindow } from './window.ts'

/** Starts the browser, and joins by an invitation to a plan. */
export async function join(webKit: WebKit, link: string): Promise<WebKitWindow> {
  const window = webKit.start()
  await window.goto(link)
  expect(await window.evaluate(() => isSecureContext)).toBe(false)
  await window.click('form input')
  await window.hasFocusIn('form input')
  await window.type('李老师\n')
  await window.shows('.save-chip', '已保存')
  return window
}

/** The addresses of the app's files. */
export function assetsAt(origin: string): string[] {
  const { assets } = JSON.parse(readFileSync(source('dist/release.json'), 'utf8')) as Release
  return assets.map((path) => origin + path)
}

export async function write25(window: WebKitWindow): Promise<void> {
  await window.typeAfter('组织20', '\b5')
  await window.showsText('组织25家')
}

/** Opens the conflict from its marker in the text. */
export async function expectConflictShown(window: WebKitWindow): Promise<void> {
  await window.showsText('组织30家')
  await window.click('.conflict-marker')
  await window.shows('[data-chosen=true] ins', '30家\n25家')
}
