/**
 * Component tests: the real client in real Chromium, without page loads or a server process.
 *
 *   const plan = await mount('一、工作目标', { role: 'member', ...PHONE })
 *   const colleague = await plan.openAs('chair')        // a second editor
 *   const { doc } = await plan.backend.connect(plan.id) // or only a synced Y.Doc
 *
 * An uncaught error in the page fails the test. After each test the app is unmounted and its storage cleared.
 */
import { inspect } from 'node:util'
import { expect, onTestFinished } from 'vitest'
import type * as Y from 'yjs'
import type { Language } from '../../../client/i18n/language.ts'
import { diagnostics } from '../../harness/diagnostics.ts'
import type { KeyboardKind } from '../../pages/keyboard.ts'
import { PlanPage } from '../../pages/planPage.ts'
import { Backend, type Role } from './backend.ts'
import { Tab } from './tab.ts'

export type MountOptions = {
  role?: Role
  width?: number
  height?: number
  touch?: boolean
  /** For typing with `Keyboard`. */
  keyboard?: KeyboardKind
  language?: Language
  dark?: boolean
}

/** A phone's screen, with a mouse. */
export const NARROW = { width: 390, height: 844 }
export const PHONE = { ...NARROW, touch: true }

let current: Backend | null = null

/** The running test's backend. */
export function backend(): Backend {
  if (current !== null) return current
  const created = new Backend()
  diagnostics.serverLogs.set('in memory', () => inspect(created.app.faults))
  onTestFinished(() => {
    current = null
    expect(created.app.faults, 'server faults').toEqual([])
  })
  return (current = created)
}

export class MountedPlan extends PlanPage {
  readonly backend = backend()
  readonly tab: Tab
  private readonly language: Language

  constructor(tab: Tab, language: Language) {
    super(tab.page)
    this.tab = tab
    this.language = language
  }

  /** Opens this plan in another page. */
  async openAs(role: Role, options: MountOptions = {}): Promise<MountedPlan> {
    return (await mountPath(`/plan/${this.id}`, { ...options, role })).ready()
  }

  /** Stands in for a reload: the app starts again from the device's storage. */
  async remount(path = new URL(this.page.url()).pathname, language = this.language): Promise<void> {
    await this.page.evaluate(
      ([to, lang]) => {
        window.harness.unmount()
        window.harness.mount(to, lang)
      },
      [path, language] as const,
    )
  }

  /** Replaces a property of `window` or `navigator` for this test. Without `value`, it becomes absent. */
  async stub(owner: 'window' | 'navigator', name: string, value?: string | (() => unknown)): Promise<void> {
    const replacement =
      typeof value === 'function' ? await this.page.evaluateHandle(`(${String(value)})`) : value
    const restore = await this.page.evaluateHandle(
      ([ownerName, key, stub]) => {
        const target = window[ownerName]
        const original = Object.getOwnPropertyDescriptor(target, key)
        Reflect.deleteProperty(target, key)
        if (stub !== undefined) Object.defineProperty(target, key, { value: stub, configurable: true })
        return () =>
          original ? Reflect.defineProperty(target, key, original) : Reflect.deleteProperty(target, key)
      },
      [owner, name, replacement] as const,
    )
    onTestFinished(async () => {
      await restore.evaluate((run) => run())
    })
  }
}

/** Mounts the app at any address, such as `/` for the home page. */
export async function mountPath(path: string, options: MountOptions = {}): Promise<MountedPlan> {
  const { role = 'chair', width = 1440, height = 900, touch = false, language = 'zh-Hans' } = options
  const tab = await Tab.acquire(backend(), role, { touch, keyboard: options.keyboard ?? null })
  onTestFinished(async ({ task }) => {
    // A failed test may leave a key or a mouse button down.
    await (task.result?.state === 'fail' ? tab.discard() : tab.release())
    expect(diagnostics.pageErrors, 'page errors, also while unmounting').toEqual([])
  })
  await tab.page.setViewportSize({ width, height })
  await tab.page.emulateMedia({
    media: null,
    colorScheme: options.dark === true ? 'dark' : 'light',
    reducedMotion: 'reduce',
  })
  const mounted = new MountedPlan(tab, language)
  await mounted.remount(path)
  return mounted
}

/** Creates a plan from text or from a document, and opens it. */
export async function mount(source: string | Y.Doc, options: MountOptions = {}): Promise<MountedPlan> {
  return (await mountPath(`/plan/${await backend().createPlan(source)}`, options)).ready()
}

/** Opens a plan without text, with the cursor in it. */
export async function mountEmpty(options: MountOptions = {}): Promise<MountedPlan> {
  const plan = await mount('', options)
  await plan.editor.root.click()
  return plan
}

/** Creates a blank plan from the home page's menu. */
export async function mountNewPlan(): Promise<MountedPlan> {
  const plan = await mountPath('/')
  await plan.button('新建计划').click()
  await plan.page.getByRole('menuitem', { name: '空白计划' }).click()
  return plan.ready()
}
