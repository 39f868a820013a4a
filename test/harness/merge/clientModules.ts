/** Editor modules that touch browser globals as they load. Test files share a process, so the stubs are removed. */
// Node's own `localStorage` is a getter, which gives nothing without a file.
const stubs = Object.entries({
  localStorage: { getItem: () => null },
  addEventListener: () => undefined,
}).filter(([name]) => !Object.getOwnPropertyDescriptor(globalThis, name)?.value)
for (const [name, value] of stubs) Object.defineProperty(globalThis, name, { value, configurable: true })
export const { extensionsOf } = await import('../../../client/editor/extensions.ts')
export const { restoreText } = await import('../../../client/editor/yjs/restoreText.ts')
export const { setPeriod } = await import('../../../client/editor/commands/period.ts')
export const { insertBlocks } = await import('../../../client/editor/paste/insertBlocks.ts')
export const { pasteFragment } = await import('../../../client/editor/paste/fragment.ts')
export const { ReaderExtension } = await import('../../../client/editor/readings/reader.ts')
export const { periodStorer } = await import('../../../client/editor/readings/periodStorer.ts')
export const { periodKey } = await import('../../../client/editor/readings/keepPeriod.ts')
export const { CarryAnswers, carrierKey } = await import('../../../client/editor/commands/carryAnswers.ts')
export const { readPasted } = await import('../../../client/editor/paste/readPasted.ts')
export const { toggleList } = await import('../../../client/editor/commands/toggleList.ts')
export const { LineReading, readLeftLines } = await import('../../../client/editor/input/lineReading.ts')
export const { watchLeftLines } = await import('../../../client/editor/input/watchLeftLines.ts')
export const { MoveBlock } = await import('../../../client/editor/commands/move.ts')
export const { applyWaitingPicks, pickOwner } = await import('../../../client/editor/owners/pickOwner.ts')
export const { readerKey, typedPlanOf } = await import('../../../client/editor/readings/typedPlan.ts')
export const { findCommands } = await import('../../../client/editor/slash/commands.ts')
export const { applyToEditor, runOperations } = await import('../../../client/editor/commands/write.ts')
export const { addFirstTask, drawnMonths, retypeMonth } =
  await import('../../../client/editor/commands/retypeMonth.ts')
export const { selectedPassages } = await import('../../../client/editor/commands/passages.ts')
export const lineMenu = await import('../../../client/features/answers/lines.ts')
export const { readPastedText } = await import('../../../client/editor/paste/readPastedText.ts')
export const { openEntry } = await import('../../../client/features/fieldEditor/openEntry.ts')
export const { entryDraftOf } = await import('../../../client/features/fieldEditor/draft.ts')
export const { peopleOffers } = await import('../../../client/features/fieldEditor/offers.ts')
export const { saveFields } = await import('../../../client/features/fieldEditor/saveFields.ts')
export const { renamedOwner, saveEntries } =
  await import('../../../client/features/fieldEditor/saveEntries.ts')
export const { writeChoice } = await import('../../../client/features/table/review/writeChoice.ts')
export const { removeCorrection, writeCorrection } =
  await import('../../../client/features/check/quickFixes.ts')
export const { formatCorrection } = await import('../../../client/features/fieldEditor/formatCorrection.ts')
for (const [name] of stubs) Reflect.deleteProperty(globalThis, name)
