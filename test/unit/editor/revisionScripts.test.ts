/** Random revisions of typed and imported plans, against a plain model of the outline. */
import { expect } from 'vitest'
import { scenario } from '../../harness/cases.ts'
import { faultOf } from '../../harness/revisions/script.ts'

scenario({
  title: '[T2][T11] a revised plan has the numbers, months, rows and comments of its outline',
  test: 24,
  soak: 5000,
  run: (seed) => expect(faultOf(seed)).toBeNull(),
})
