//! Formats lengths for SVG attributes, without the standard library's large float formatter.

/// A length or a coordinate in SVG units.
pub trait Length: Copy + Default + PartialOrd {
    /// Formats an integer as it is, and a fraction to one decimal place.
    fn to_svg(self) -> String;
}

impl Length for i32 {
    fn to_svg(self) -> String {
        self.to_string()
    }
}

impl Length for f64 {
    fn to_svg(self) -> String {
        coord(self)
    }
}

/// Formats an SVG coordinate to one decimal place.
pub fn coord(value: f64) -> String {
    format_tenths((value * 10.0).round() as i32)
}

/// Formats a number of tenths: `123` becomes `12.3`. It bypasses `std::fmt`, because it runs hundreds of times per frame.
pub fn format_tenths(value: i32) -> String {
    let mut digits = [0; 10];
    let mut rest = value.unsigned_abs();
    let mut n_digits = 0;
    while rest > 0 || n_digits < 2 {
        digits[n_digits] = b'0' + (rest % 10) as u8;
        rest /= 10;
        n_digits += 1;
    }

    let mut text = String::new();
    if value < 0 {
        text.push('-');
    }
    for at in (0..n_digits).rev() {
        if at == 0 {
            text.push('.');
        }
        text.push(char::from(digits[at]));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_tenths_with_sign_and_point() {
        let table = [(0, "0.0"), (7, "0.7"), (-7, "-0.7"), (123, "12.3"), (-1_230, "-123.0")];
        for (value, text) in table {
            assert_eq!(format_tenths(value), text);
        }
    }
}
