/** Removes the tests of the other share (see shares.ts). Vitest's own filters would report them as skipped. */
import { TestRunner } from 'vitest'
import { hasMarks, shareOf } from './shares.ts'

export default class ShareRunner extends TestRunner {
  override async importFile(file: string, purpose: 'collect' | 'setup'): Promise<void> {
    await super.importFile(file, purpose)
    // The soak opens only files with marks, so no other file may lose a test.
    if (purpose === 'setup' || !hasMarks(file)) return
    const { tasks } = TestRunner.getCurrentSuite()
    const kept = tasks.filter(({ name }) => shareOf(name) === process.env['GONGNI_TEST_SHARE'])
    tasks.splice(0, tasks.length, ...kept)
  }
}
