"""A stream that copies the lines of /in to /out in upper case."""
from tusk.common import Encoder, WatermarkStrategy
from tusk.datastream import StreamExecutionEnvironment
from tusk.datastream.connectors.file_system import FileSink, FileSource, StreamFormat

env = StreamExecutionEnvironment.get_execution_environment()
source = FileSource.for_record_stream_format(StreamFormat.text_line_format(), "/in").follow().build()
sink = FileSink.for_row_format("/out", Encoder.simple_string_encoder()).build()
env.from_source(source, WatermarkStrategy.no_watermarks(), "lines").map(lambda line: line.upper()).sink_to(sink)
env.execute("relay")
