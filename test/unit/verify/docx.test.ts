import { globSync, readFileSync } from 'node:fs'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { isBundle } from '#shared/documents/bundle/format.ts'
import { planTag } from '#shared/documents/review/stamp.ts'
import { reportDocx } from '#shared/documents/verify/report.ts'
import { type DocxVerdict, verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import { docOfNodes, FORMATTED_PLAN, paragraph } from '../../fixtures/formattedPlan.ts'
import { adoptedDocx } from '../../harness/adoptedDocx.ts'
import { exportDoc, importDoc } from '../../harness/exporting.ts'
import { geotagged, illustratedDoc, imageFile } from '../../harness/images.ts'
import { editPart } from '../../harness/wordReview.ts'

const FIXTURES = new URL('../../fixtures/', import.meta.url)
const fixture = (path: string): Buffer => readFileSync(new URL(path, FIXTURES))

const HEAD = { letterhead: '青禾小学工会文件', documentNumber: '校工〔2027〕1号' }
const { bytes, code } = await adoptedDocx(docOfNodes(FORMATTED_PLAN), HEAD)
const verify = (file: Uint8Array, typed = code): DocxVerdict => verifyDocx(file, TextDecoder, typed)

/** The adopted file with the first match in one part replaced. */
function edited(from: string | RegExp, to: string, part = 'word/document.xml', file = bytes): Uint8Array {
  const change = (xml: string): string => {
    expect(xml).toMatch(from)
    return xml.replace(from, to)
  }
  return editPart(file, change, part)
}
const run = (text: string, format = ''): string => `<w:r><w:rPr>${format}</w:rPr><w:t>${text}</w:t></w:r>`
const DEADLINE = '<w:r><w:t xml:space="preserve">按时报送</w:t></w:r>'
const instead = (xml: string): Uint8Array => edited(DEADLINE, xml)
const field = (instruction: string, result: string): string =>
  '<w:r><w:fldChar w:fldCharType="begin"/></w:r>' +
  `<w:r><w:instrText>${instruction}</w:instrText></w:r><w:r><w:fldChar w:fldCharType="separate"/></w:r>` +
  `${run(result)}<w:r><w:fldChar w:fldCharType="end"/></w:r>`

describe('an unchanged file is the text of its code', () => {
  test.each(globSync('readings/*.txt', { cwd: FIXTURES }).slice(0, 8))('%s', async (path) => {
    const file = await adoptedDocx(importDoc(fixture(path)))
    expect(verify(file.bytes, file.code).answer).toBe('same')
  })

  test('with a month typed as the first cell of a row', async () => {
    const file = await adoptedDocx(importDoc('工作计划\n一、每月安排\n3月\t组织春游\t文体部\n4月|举办棋赛'))
    expect(verify(file.bytes, file.code).answer).toBe('same')
  })

  test('and the answer names what was not compared', () => {
    const { answer, notes } = reportDocx(verify(bytes, code.toLowerCase().replaceAll('-', ' ')), 'en')
    expect(answer).toBe('This is the text of that code.')
    expect(notes[0]).toMatch(
      /^Not compared: “青禾小学工会文件”, “校工〔2027〕1号”, “（2027年1月8日.*通过）”, fonts/u,
    )
  })

  test('but without a code it only agrees with itself', () => {
    const report = reportDocx(verifyDocx(bytes, TextDecoder), 'en')
    expect(report.answer).toBe('The file agrees with itself. No code was checked.')
    expect(JSON.stringify(report)).not.toContain(code)
  })

  test('after LibreOffice 7.4 has saved it', () => {
    const saved = fixture('verify/libreoffice.docx')
    expect(verify(saved, 'MT89-G49R-D5C3-GEA3-HF01-CA13').answer).toBe('same')
  })

  test.each([
    ['split runs', `${run('按时', '<w:rFonts w:hint="eastAsia"/>')}<w:proofErr/>${run('报送', '<w:b/>')}`],
    ['a field for a link', field(' HYPERLINK "https://example.org" ', '按时报送')],
    [
      'Word’s extended symbols',
      `${run('按时报')}<w:r><mc:AlternateContent><mc:Choice Requires="w16se"><w16se:symEx w16se:char="9001"/>` +
        '</mc:Choice><mc:Fallback><w:t>送</w:t></mc:Fallback></mc:AlternateContent></w:r>',
    ],
    [
      'WPS’s theme colours',
      run(
        '按时报送',
        '<w:color w:val="000000" w:themeColor="text1"/>' +
          '<w14:textFill><w14:solidFill><w14:schemeClr w14:val="tx1"/></w14:solidFill></w14:textFill>',
      ),
    ],
  ])('after a save that writes %s', (_name, xml) => {
    expect(verify(instead(xml)).answer).toBe('same')
  })
})

test.each<[string, Uint8Array, object]>([
  ['a figure', edited('3000元', '8000元'), { found: '1.组织春游（负责人：王芳；经费：8000元）' }],
  ['a space in a figure', edited('3000元', '30 00元'), { found: expect.stringContaining('30 00元') }],
  [
    'a cell',
    edited('球赛', '棋赛'),
    { adopted: '文体 | 球赛 | 室内 / 半天', found: '文体 | 棋赛 | 室内 / 半天' },
  ],
  ['a merged cell', edited('<w:vMerge w:val="continue"/>', ''), { found: ' | 合唱 | ←' }],
  [
    'a list’s start',
    edited(/w:val="3"(?=\/><w:numFmt)|(?<=startOverride )w:val="3"/gu, 'w:val="7"', 'word/numbering.xml'),
    { found: '7.自查' },
  ],
  [
    'words in a bullet',
    edited('w:lvlText w:val="•"', 'w:lvlText w:val="不必"', 'word/numbering.xml'),
    { found: '不必核对名册' },
  ],
  [
    'a removed number',
    edited(/<w:numPr>.*?<\/w:numPr>/u, '<w:numPr><w:numId w:val="0"/></w:numPr>'),
    { adopted: '一、工作目标' },
  ],
  [
    'an added paragraph',
    edited('<w:sectPr', `<w:p>${run('另发补贴。')}</w:p>$&`),
    { adopted: '', found: '另发补贴。' },
  ],
  [
    'an added red head',
    edited('<w:body>', `$&<w:p><w:pPr><w:pStyle w:val="RedHead"/></w:pPr>${run('作废')}</w:p>`),
    { found: '作废' },
  ],
  ['a deleted paragraph', edited('三月份：', ''), { adopted: '三月份：', found: '' }],
  ['the date of adoption', edited('1月8日教', '2月8日教'), { found: expect.stringContaining('2月8日') }],
  ['struck text', instead(run('按时报送', '<w:strike/>')), { found: expect.stringContaining('按\u0336') }],
  [
    'raised text',
    instead(run('按时') + run('报送', '<w:vertAlign w:val="superscript"/>')),
    { found: expect.stringContaining('^报') },
  ],
  ['text made hidden', instead(run('按时', '<w:vanish/>') + run('报送')), { found: '要求：报送填表说明' }],
  ['added hidden text', instead(run('不', '<w:vanish/>') + DEADLINE), { place: 'hidden', found: '不' }],
  [
    'a tracked insertion',
    instead(`<w:ins>${run('不')}</w:ins>${DEADLINE}`),
    { found: expect.stringContaining('不按时') },
  ],
  [
    'a tracked deletion of new words',
    instead(`<w:del><w:r><w:delText>不</w:delText></w:r></w:del>${DEADLINE}`),
    { place: 'tracked', found: '不' },
  ],
  [
    'a text box',
    instead(
      `${DEADLINE}<w:r><w:pict><w:txbxContent><w:p>${run('暂缓')}</w:p></w:txbxContent></w:pict></w:r>`,
    ),
    { place: 'textbox', found: '暂缓' },
  ],
  [
    'a footnote',
    edited(
      '</w:footnotes>',
      `<w:footnote w:id="5"><w:p>${run('仅供参考')}</w:p></w:footnote>$&`,
      'word/footnotes.xml',
    ),
    { place: 'note', found: '仅供参考' },
  ],
  ['a figure in the footer', edited('</w:p>', `${run('50000')}$&`, 'word/footer2.xml'), { place: 'footer' }],
  [
    'the footer’s code',
    edited(code, '0123-4567-89AB-CDEF-GHJK-MNPQ', 'word/footer1.xml'),
    { found: '校验码：0123-4567-89AB-CDEF-GHJK-MNPQ' },
  ],
  [
    'a header',
    edited(
      '</w:p>',
      `${run('内部')}$&`,
      'word/footer1.xml',
      edited('relationships/footer"', 'relationships/header"', 'word/_rels/document.xml.rels'),
    ),
    { place: 'header', found: expect.stringContaining('内部') },
  ],
])('%s is shown as a difference', (_name, file, passage) => {
  expect(verify(file)).toMatchObject({
    answer: 'differs',
    passages: expect.arrayContaining([expect.objectContaining(passage)]),
  })
})

const BODY_STYLE = /(?<=styleId="BodyText".*?)<\/w:style>/u
const withFont = (file: Uint8Array): Uint8Array =>
  edited(
    /(<w:fonts[^>]*?)\/?>.*/su,
    '$1><w:font w:name="仿宋_GB2312"><w:embedRegular w:fontKey="{0}"/></w:font></w:fonts>',
    'word/fontTable.xml',
    file,
  )
const without = (part: string): Uint8Array =>
  zipSync(unzipSync(bytes, { filter: ({ name }) => name !== part }))

test.each<[string, Uint8Array, string]>([
  ['white text', instead(run('按时', '<w:color w:val="FEFEFE"/>') + run('报送')), 'formatting'],
  ['tiny text', instead(run('按时', '<w:sz w:val="2"/>') + run('报送')), 'formatting'],
  ['black shading', instead(run('按时报送', '<w:shd w:val="clear" w:fill="000000"/>')), 'formatting'],
  ['a symbol font', instead(run('按时报送', '<w:rFonts w:ascii="Wingdings"/>')), 'formatting'],
  ['transparent text', instead(run('按时报送', '<w14:textFill><w14:noFill/></w14:textFill>')), 'formatting'],
  [
    'a white style',
    edited(BODY_STYLE, '<w:rPr><w:color w:val="FFFFFF"/></w:rPr>$&', 'word/styles.xml'),
    'formatting',
  ],
  ['hidden defaults', edited('<w:rPrDefault><w:rPr>', '$&<w:vanish/>', 'word/styles.xml'), 'formatting'],
  ['a clipped row', edited('<w:trPr>', '$&<w:trHeight w:val="20" w:hRule="exact"/>'), 'formatting'],
  [
    'another numeral system',
    edited('chineseCounting', 'chineseLegalSimplified', 'word/numbering.xml'),
    'formatting',
  ],
  ['an embedded font', withFont(bytes), 'embedded-font'],
  [
    'an embedded font and white text',
    withFont(instead(run('按时报送', '<w:color w:val="FFFFFF"/>'))),
    'formatting',
  ],
  ['text that Word ignores', instead('<w:r><w14:t>按时报送</w14:t></w:r>'), 'objects'],
  ['a field that updates', instead(field('DOCPROPERTY Deadline', '按时报送')), 'objects'],
  ['a floating shape', instead(`${DEADLINE}<w:r><w:drawing><wp:anchor/></w:drawing></w:r>`), 'objects'],
  ['an included document', edited('<w:sectPr', '<w:altChunk r:id="more"/>$&'), 'objects'],
  [
    'alternatives that disagree',
    instead(
      `<mc:AlternateContent><mc:Choice Requires="x">${DEADLINE}</mc:Choice><mc:Fallback>${run('不报')}</mc:Fallback></mc:AlternateContent>`,
    ),
    'objects',
  ],
  ['a tracked insertion of the same words', instead(`<w:ins>${DEADLINE}</w:ins>`), 'tracked'],
  [
    'a plan changed in both places',
    edited(/3000/gu, '8000', 'customXml/item2.xml', edited('3000元', '8000元')),
    'other-code',
  ],
  ['a removed plan', without('customXml/item2.xml'), 'no-plan'],
  ['a broken plan', edited('"blocks":', '"blocks"', 'customXml/item2.xml'), 'damaged'],
  [
    'a table of a billion columns',
    edited('"columns":3', '"columns":1000000000', 'customXml/item2.xml'),
    'damaged',
  ],
  ['a second body', zipSync({ ...unzipSync(bytes), 'WORD/document.xml': strToU8('<a/>') }), 'damaged'],
  ['a footer that cannot be read', without('word/footer2.xml'), 'damaged'],
  ['a cut-off file', bytes.slice(0, 4_000), 'damaged'],
  ['a released version’s file', fixture('released/14b10f7/plan.docx'), 'draft'],
  ['another program’s file', fixture('inputs/libreoffice.docx'), 'no-plan'],
  ['a PDF', strToU8('%PDF-1.7'), 'not-docx'],
  ['another kind of zip', zipSync({ 'a.txt': strToU8('a') }), 'not-docx'],
])('a file with %s cannot be checked', (_name, file, reason) => {
  expect(verify(file)).toEqual({ answer: 'uncheckable', reason })
})

test('a zip bomb is refused without being unpacked', () => {
  // Not deflated, because an impossible compression ratio is reported as damage.
  const bomb = Buffer.from(zipSync({ 'word/document.xml': new Uint8Array(100) }, { level: 0 }))
  bomb.writeUInt32LE(2 ** 31, bomb.indexOf('PK\x01\x02') + 24)
  expect(verify(bomb)).toEqual({ answer: 'uncheckable', reason: 'too-large' })
})

test('a draft cannot be checked, and a plan changed in both places differs from its footer', async () => {
  const draft = await exportDoc(docOfNodes(FORMATTED_PLAN), 'docx')
  expect(verify(draft.bytes)).toEqual({ answer: 'uncheckable', reason: 'draft' })
  const forged = edited(/球赛/gu, '棋赛', 'customXml/item2.xml', edited('球赛', '棋赛'))
  expect(verifyDocx(forged, TextDecoder)).toMatchObject({ passages: [{ place: 'footer' }] })
})

test('pictures are compared by content', async () => {
  const pictures = [prepareFile(geotagged('jpg', 6)), prepareFile(imageFile('png'))] as const
  const loadFile = async (hash: string) => pictures.find((one) => one.hash === hash) ?? null
  const file = await adoptedDocx(illustratedDoc(...pictures), {}, { loadFile })
  expect(verify(file.bytes, file.code).answer).toBe('same')
  const parts = Object.entries(unzipSync(file.bytes))
  const swapped = parts.map(
    ([name, part]) => [name, name.endsWith('.png') ? imageFile('gif') : part] as const,
  )
  expect(verify(zipSync(Object.fromEntries(swapped)), file.code)).toMatchObject({
    passages: [{ found: expect.stringContaining('🖼') }],
  })
  const cropped = edited('<a:srcRect/>', '<a:srcRect l="50000"/>', undefined, file.bytes)
  expect(verify(cropped, file.code)).toEqual({ answer: 'uncheckable', reason: 'objects' })
})

test('the file holds no plan id, stamp or edit that missed the freeze', async () => {
  const id = 'plan-with-an-id-000000'
  const frozen = parseFrozen(freeze(docOfNodes(FORMATTED_PLAN)).canonical)
  const late = docOfNodes([...FORMATTED_PLAN, paragraph('迟到的修改')])
  for (const doc of [late, docOfNodes(FORMATTED_PLAN)]) {
    const parts = unzipSync((await adoptedDocx(doc, {}, { id, frozen })).bytes)
    const all = Object.values(parts).map((part) => strFromU8(part))
    for (const secret of [id, planTag(id), 'urn:gongni:stamp', '迟到的修改'])
      expect(all.join()).not.toContain(secret)
  }
})

test('a damaged bundle is still taken for a bundle, and a document is not', () => {
  expect([isBundle('a.jsonl', strToU8('x')), isBundle('a.txt', strToU8('{"check"'))]).toEqual([true, true])
  expect([isBundle('a.jsonl', bytes), isBundle('a.PDF', strToU8('%PDF'))]).toEqual([false, false])
})
