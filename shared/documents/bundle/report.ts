/** A verdict in words, for the command line and the page. */
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { explainResult } from '#shared/record/adoption/explain.ts'
import {
  CORRECTION_WORDS,
  correctionLines,
  reopeningLine,
} from '#shared/record/adoption/explainCorrections.ts'
import { roundResult } from '#shared/record/adoption/rounds.ts'
import type { BundleVerdict } from './verify.ts'

const SIMPLIFIED = {
  line: (line: number) => `第 ${line} 行：`,
  faults: {
    'not-a-bundle': '这不是共拟的存档凭证，或这一行已被改动。',
    newer: '文件由更新版本的共拟生成，请升级后再校验。',
    altered: '内容被改动，或此处有行被删除、插入、调换。',
    truncated: '文件在此中断，不完整。',
    signature: '签名不符，这一行或之前的内容已被改动。',
    'not-adopted': '文件中的表决记录没有通过这份正文。',
    correction: '更正记录与签名不符：有更正被伪造、改动或删去。',
    'wrong-code': '校验码不符。如果输入无误，文件里的正文就不是该校验码对应的那一份。',
    'wrong-key': '公钥不符。如果输入无误，这份文件就是用另一把密钥签名的。',
  },
  consistent: '文件前后一致。',
  signer: '签名公钥：',
  unchecked: '任何人都能做出前后一致的文件。请再用会议记录上的校验码核对。',
  code: '校验码相符：文件里的正文正是该校验码对应的那一份。',
  noCode: '未核对校验码：正文是否与会上的一致，取决于密钥持有者是否可信。',
  key: '公钥相符：整份文件由该密钥的持有者签名，此后未被改动。',
  issuer: '委员会已迁移服务器，本文件的签发公钥：',
  sealOnly:
    '公钥相符：正文和表决记录由该密钥的持有者签名。单位名称、意见和通过之后的记录未经证实，可再用新服务器的公钥核对。',
  otherKey: '有更正由另一把密钥签名，这些更正及更正后的结果未经证实：',
  noKey: '未核对公钥：日期、票数和姓名未经证实。',
}

const WORDS: Record<Plan['lang'], typeof SIMPLIFIED> = {
  'zh-Hans': SIMPLIFIED,
  'zh-Hant': {
    line: SIMPLIFIED.line,
    faults: {
      'not-a-bundle': '這不是共擬的存檔憑證，或這一行已被更動。',
      newer: '檔案由較新版本的共擬產生，請升級後再校驗。',
      altered: '內容被更動，或此處有行被刪除、插入、調換。',
      truncated: '檔案在此中斷，不完整。',
      signature: '簽章不符，這一行或之前的內容已被更動。',
      'not-adopted': '檔案中的表決紀錄沒有通過這份內文。',
      correction: '更正紀錄與簽章不符：有更正被偽造、更動或刪去。',
      'wrong-code': '校驗碼不符。如果輸入無誤，檔案裡的內文就不是該校驗碼對應的那一份。',
      'wrong-key': '公鑰不符。如果輸入無誤，這份檔案就是用另一把金鑰簽署的。',
    },
    consistent: '檔案前後一致。',
    signer: '簽章公鑰：',
    unchecked: '任何人都能做出前後一致的檔案。請再用會議紀錄上的校驗碼核對。',
    code: '校驗碼相符：檔案裡的內文正是該校驗碼對應的那一份。',
    noCode: '未核對校驗碼：內文是否與會上的一致，取決於金鑰持有者是否可信。',
    key: '公鑰相符：整份檔案由該金鑰的持有者簽署，此後未被更動。',
    issuer: '委員會已遷移伺服器，本檔案的簽發公鑰：',
    sealOnly:
      '公鑰相符：內文和表決紀錄由該金鑰的持有者簽署。單位名稱、意見和通過之後的紀錄未經證實，可再用新伺服器的公鑰核對。',
    otherKey: '有更正由另一把金鑰簽署，這些更正及更正後的結果未經證實：',
    noKey: '未核對公鑰：日期、票數和姓名未經證實。',
  },
  en: {
    line: (line) => `Failed at line ${line}: `,
    faults: {
      'not-a-bundle': 'this is not a Gongni bundle, or the line was altered.',
      newer: 'a newer Gongni wrote this file. Upgrade to check it.',
      altered: 'it was altered, or a line was removed, inserted or moved here.',
      truncated: 'the file is truncated.',
      signature: 'the signature does not match. This line or an earlier one was altered.',
      'not-adopted': 'the votes in the file do not adopt this text.',
      correction: 'a correction was forged, altered or removed.',
      'wrong-code': 'The code does not match. If it was typed correctly, the file holds a different text.',
      'wrong-key': 'The key does not match. If it was typed correctly, another key signed the file.',
    },
    consistent: 'The file is consistent.',
    signer: 'Signed by key: ',
    unchecked: 'Anyone can make a consistent file. Check it against the code in the minutes.',
    code: 'The code matches: the text in the file is the one that the code stands for.',
    noCode: 'No code given: you rely on the key’s holder that this is the text the meeting saw.',
    key: 'The key matches: its holder signed the whole file, which has not changed since.',
    issuer: 'The committee has changed servers. File issued by key: ',
    sealOnly:
      'The key matches: its holder signed the text and the vote. To confirm the committee’s name, comments and later events, check with the new server’s key.',
    otherKey: 'Another key signed some corrections, so they and the corrected result are unconfirmed: ',
    noKey: 'No key given: the date, votes and names are unconfirmed.',
  },
}

/** States only what was checked. It never shows the file's own code, which would prove nothing if typed back. */
export function reportVerdict(verdict: BundleVerdict, lang: Plan['lang']): string[] {
  const words = WORDS[lang]
  if (!verdict.ok)
    return [(verdict.line === null ? '' : words.line(verdict.line)) + words.faults[verdict.fault]]
  const { codeChecked, keyChecked, sealOnly } = verdict
  const { seal, text, round, reopenings, header, issuer } = verdict.bundle
  const voided = round.status === 'void' ? [CORRECTION_WORDS[lang].voided] : []
  const corrections = [...correctionLines(round, lang), ...reopenings.map((one) => reopeningLine(one, lang))]
  const lines = [...voided, words.consistent, words.signer + seal.key]
  if (issuer !== seal.key) lines.push(words.issuer + issuer)
  if (!codeChecked && !keyChecked) return [...lines, ...corrections, words.unchecked]
  lines.push(
    codeChecked ? words.code : words.noCode,
    keyChecked ? words[sealOnly ? 'sealOnly' : 'key'] : words.noKey,
  )
  if (text.document.title !== null) lines.push(text.document.title)
  if (!keyChecked) return [...lines, ...corrections]
  const foreign = sealOnly ? seal.corrections?.find(({ key }) => key !== seal.key) : undefined
  if (foreign !== undefined) lines.push(words.otherKey + foreign.key)
  const meeting = [
    ...(sealOnly ? [] : [header.committee]),
    round.meeting,
    formatDate(round.end?.date ?? '', lang),
  ].join(' · ')
  return [...lines, meeting, ...explainResult(round.rule, roundResult(round), lang), ...corrections]
}
