import fs from 'fs'
import { readSource } from '#shared/reading/reader/source.ts'
import { readText } from '#shared/writing/write.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { entryIn, sentenceOf } from '#shared/writing/fields/entry.ts'
import { testId } from './test/harness/ids.ts'
import { rowsIn, written } from './test/harness/operations.ts'
const counts = {},
  seen = {}
const max = +process.argv[3] || 4
const vals = (r) =>
  [
    r.kind[0],
    r.kind === 'goal'
      ? [r.entry.value, r.entry.deadline?.month]
      : [r.entry.months, r.entry.recurrence?.every],
    r.entry.owners,
    r.entry.amount?.value,
  ]
    .flat(3)
    .join('|')
const sig = (r) => r.block + ' ' + r.cells.title + ' ' + vals(r)
const total = (t) =>
  taskTableOf(t.plan, t.text.blocks)
    .totals.map((x) => x.value)
    .join()
for (const d of process.argv[2].split(','))
  for (const f of fs.readdirSync(d))
    if (f.endsWith('.txt')) {
      const s = readSource(fs.readFileSync(d + '/' + f, 'utf8'), testId)
      const t0 = readText({ ...s, front: { ...s.front, fields: 'annex' } })
      const en = t0.plan.lang === 'en'
      for (const r0 of rowsIn(t0))
        for (const filled of [0, 1])
          for (const mode of ['new', 'add']) {
            const ref = { block: r0.block, kind: r0.kind, index: r0.index }
            const t = filled
              ? written(t0, {
                  type: 'set',
                  entry: ref,
                  changes: { owners: en ? 'Jo' : '罗斌', budget: en ? '£420' : '4200元' },
                })
              : t0
            const rows = rowsIn(t),
              own = rows.find((r) => r.key === r0.key)
            if (!own) continue
            const e = entryIn(t, ref),
              sp = sentenceOf(e),
              old = e.text.slice(sp.start, sp.end)
            const key = en ? 'garden party' : '游园活动'
            const what =
              mode === 'new'
                ? (en ? 'Hold the ' : '举办') + key
                : old.replace(/[。.；;\s]+$/, '') + (en ? ' and ' : '和') + key
            let a
            try {
              a = written(t, { type: 'set', entry: ref, changes: { what } })
            } catch (x) {
              console.log('THROW', x.message, old)
              continue
            }
            const after = rowsIn(a),
              mine = after.filter(
                (r) =>
                  (r.kind === own.kind && r.entry.quote.includes(key)) ||
                  (r.kind === own.kind && r.cells.title.includes(key)),
              )
            const inside = (r) =>
              r.block === own.block &&
              r.entry.start < sp.end &&
              r.entry.start + r.entry.quote.length > sp.start
            const others = rows.filter((r) => r !== own && !inside(r)),
              twins = rows.filter((r) => r !== own && inside(r)),
              sa = after.map(sig)
            const me = mine.find((r) => vals(r) === vals(own))
            const fault = !mine.length
              ? 'title lost'
              : !me
                ? 'values'
                : others.some((r) => !sa.includes(sig(r)))
                  ? 'other changed'
                  : total(a) !== total(t)
                    ? 'total'
                    : after.length > rows.length
                      ? 'new row'
                      : me.cells.title.length > what.length
                        ? 'swallow'
                        : twins.some(
                              (r) =>
                                !after.some((x) => x !== me && x.block === r.block && vals(x) === vals(r)),
                            )
                          ? 'twin'
                          : 'ok'
            const k = mode + ' ' + fault
            counts[k] = (counts[k] ?? 0) + 1
            if (
              fault !== 'ok' &&
              (seen[k + f] = (seen[k + f] ?? 0) + 1) === 1 &&
              (seen[k] = (seen[k] ?? 0) + 1) <= max
            ) {
              const tx = (x) => {
                const s = x.blocks.find((b) => b.id === own.block).text
                return s.slice(Math.max(0, sp.start - 40), sp.end + 80)
              }
              const b = rows.map(sig)
              console.log(
                `## ${k} ${f} ${own.kind} in ${e.block.kind} [${old.slice(0, 40)}]\n  ${tx(t)}\n  ${tx(a)}`,
              )
              for (const x of b) if (!sa.includes(x)) console.log('   -', x.slice(-90).replace(/^\S+ /, ''))
              for (const x of sa) if (!b.includes(x)) console.log('   +', x.slice(-90).replace(/^\S+ /, ''))
            }
          }
    }
console.log(counts)
