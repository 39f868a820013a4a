/** `exportCase.ts FORMAT BLOCKS SHAPE`: one measurement in its own process, so that peak memory is its own. */
import * as Y from 'yjs'
import { ExportFormat } from '#shared/documents/export/formats.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { schoolYears } from '../fixtures/longPlans.ts'
import { exportDoc, importDoc } from '../harness/exporting.ts'

const [name, count, shape] = process.argv.slice(2)
const format = ExportFormat.parse(name)

function makePlan(size: number): Y.Doc {
  if (shape === 'table') {
    const rows = Array.from(
      { length: size / 4 },
      (_, row) => `|${(row % 12) + 1}月|走访第${row}组|李红|500元|`,
    )
    return importDoc(['# 工作计划', '', '|月份|内容|负责人|经费|', '|---|---|---|---|', ...rows].join('\n'))
  }
  const doc = new Y.Doc()
  const { front, blocks } = schoolYears(size)
  writeBlocks(doc, front, blocks)
  return doc
}

// Loading the library is a fixed cost that would flatter the ratio.
await exportDoc(makePlan(100), format, { year: 2026 })
const doc = makePlan(Number(count))
const start = performance.now()
await exportDoc(doc, format, { year: 2026 })
console.log(
  JSON.stringify({ ms: performance.now() - start, mb: (process.resourceUsage().maxRSS * 1024) / 1e6 }),
)
