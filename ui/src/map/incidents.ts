import L from 'leaflet';
import { around, type Labels } from './labels';
import { countOf, type Mark } from './marks';
import type { Palette } from './palette';

const numerals = { 1: '!', 2: '二', 3: '三', 4: '' } as const;

/** Draws the marks, the worst last, so that nothing covers it. */
export function drawMarks(c: CanvasRenderingContext2D, marks: Mark[], selected: string | undefined, drillWords: string, palette: Palette, labels: Labels): void {
  for (const m of [...marks].reverse()) {
    const chosen = m.incident.id === selected;
    const r = (m.incident.grade === 4 ? 8 : 13) + (chosen ? 2 : 0);
    const p = L.point(m.x, m.y);
    if (chosen) ring(c, m, r + 6, palette);
    grade(c, m, r, palette);
    labels.keep(p, chosen ? r + 8 : r);
    if (countOf(m) > 1) count(c, p.add([r + 2, -r - 2]), countOf(m), palette, labels);
    if (m.incident.drill) labels.add(drillWords, [...around(p, r + 8)].reverse(), true);
  }
}

/** The ring around the chosen incident, with a line to its place if it stands aside. */
function ring(c: CanvasRenderingContext2D, m: Mark, r: number, palette: Palette): void {
  c.strokeStyle = palette.text;
  c.fillStyle = palette.paper;
  c.lineWidth = 2.5;
  if (m.from) {
    c.beginPath();
    c.moveTo(m.x, m.y);
    c.lineTo(m.from.x, m.from.y);
    c.stroke();
  }
  c.beginPath();
  c.arc(m.x, m.y, r, 0, 2 * Math.PI);
  c.fill();
  c.stroke();
}

/** As parts/GradeMark.svelte. */
function grade(c: CanvasRenderingContext2D, { x, y, incident: i }: Mark, r: number, palette: Palette): void {
  const colour = palette.grades[i.grade];
  const hollow = i.grade === 4;
  shape(c, i.grade, x, y, r);
  c.lineWidth = 2;
  c.strokeStyle = hollow ? colour : palette.paper;
  c.fillStyle = hollow ? palette.paper : colour;
  c.fill();
  c.stroke();
  c.fillStyle = palette.paper;
  write(c, numerals[i.grade], x, y + (i.grade === 2 ? r * 0.3 : 1), i.grade === 1 ? r * 1.5 : r, palette);
}

function count(c: CanvasRenderingContext2D, p: L.Point, n: number, palette: Palette, labels: Labels): void {
  const r = palette.size * (n > 99 ? 1 : 0.72);
  c.beginPath();
  c.arc(p.x, p.y, r, 0, 2 * Math.PI);
  c.fillStyle = palette.text;
  c.fill();
  c.fillStyle = palette.paper;
  write(c, String(n), p.x, p.y + 1, palette.size, palette);
  labels.keep(p, r);
}

function write(c: CanvasRenderingContext2D, text: string, x: number, y: number, size: number, palette: Palette): void {
  c.font = `700 ${size}px ${palette.font}`;
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  c.fillText(text, x, y);
  c.textBaseline = 'alphabetic';
}

function shape(c: CanvasRenderingContext2D, grade: number, x: number, y: number, r: number): void {
  c.beginPath();
  if (grade === 4) {
    c.arc(x, y, r, 0, 2 * Math.PI);
    return;
  }
  const corners = grade === 1 ? 8 : grade === 2 ? 3 : 4;
  const turn = grade === 2 ? -Math.PI / 2 : Math.PI / corners;
  const radius = grade === 2 ? r * 1.35 : r * 1.1;
  for (let k = 0; k < corners; k++) {
    const a = turn + (2 * Math.PI * k) / corners;
    const px = x + radius * Math.cos(a);
    const py = y + radius * Math.sin(a);
    if (k) c.lineTo(px, py);
    else c.moveTo(px, py);
  }
  c.closePath();
}
